package io.unidatum.exchange.protocol;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of the stream on which the leader sends journal frames as it produces them. Each message is a header that
 * places a frame in the journal, followed by the frame exactly as it is recorded. A header without a frame announces
 * where the journal ends. The stream may omit frames, which a reader then replays from an archive.
 */
public final class LiveFrameLayout {
    /** The stream id. A build that changes this layout must use another one. */
    public static final int STREAM_ID = 2010;

    /** Term length in bytes. A reader that falls half a term behind the fastest one loses frames. */
    public static final int TERM_LENGTH = 4 * 1024 * 1024;

    /** Length of a message's header in bytes. */
    public static final int HEADER_LENGTH = 3 * Long.BYTES;

    private static final int PREVIOUS_POSITION_OFFSET = 0;
    private static final int POSITION_OFFSET = Long.BYTES;
    private static final int COMMIT_TIME_OFFSET = 2 * Long.BYTES;

    private LiveFrameLayout() {}

    /** The channel on which a member publishes. */
    public static String publicationChannel(final MemberEndpoints member) {
        // Without group semantics, a reader asks for a lost packet at once instead of after a random delay.
        return "aeron:udp?alias=journal-live|control-mode=dynamic|group=false|term-length=" + TERM_LENGTH + "|control="
                + member.liveFrames();
    }

    /** The channel on which a reader on the given host subscribes to a member. */
    public static String subscriptionChannel(final MemberEndpoints member, final String host) {
        return "aeron:udp?alias=journal-live|control-mode=dynamic|group=false|control=" + member.liveFrames()
                + "|endpoint=" + host + ":0";
    }

    /** Encodes a header at offset 0. */
    public static void encodeHeader(
            final MutableDirectBuffer buffer,
            final long previousPosition,
            final long position,
            final long commitTimeNs) {
        buffer.putLong(PREVIOUS_POSITION_OFFSET, previousPosition, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(POSITION_OFFSET, position, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(COMMIT_TIME_OFFSET, commitTimeNs, ByteOrder.LITTLE_ENDIAN);
    }

    /** The position at which the journal ended before the message's frame. */
    public static long previousPosition(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + PREVIOUS_POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** The position at which the journal ends after the message's frame. */
    public static long position(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** The leader's clock when it produced the frame from the committed log, in ns since 1970. */
    public static long commitTimeNs(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + COMMIT_TIME_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }
}
