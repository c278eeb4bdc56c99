package io.unidatum.exchange.benchmarks.engine;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An off-heap sequence of messages, laid out like a term of the Raft log. Each entry has an Aeron data header, a
 * cluster header with the timestamp and session, and the SBE-encoded message.
 */
final class CommandLog {
    static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH + AeronCluster.SESSION_HEADER_LENGTH;
    private static final int SESSION_HEADER = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int TIMESTAMP = SESSION_HEADER + SessionMessageHeaderEncoder.timestampEncodingOffset();
    private static final int MAX_COMMAND_LENGTH = 256;

    private static final long SESSION = 7;

    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SessionMessageHeaderEncoder sessionHeader = new SessionMessageHeaderEncoder();
    private final UnsafeBuffer buffer;
    private int end;

    /** Creates a log with room for the given number of commands, even if each has an entry of its own. */
    CommandLog(final int commands) {
        buffer = new UnsafeBuffer(ByteBuffer.allocateDirect((commands + 1) * (HEADER_LENGTH + MAX_COMMAND_LENGTH)));
    }

    void clear() {
        end = 0;
    }

    UnsafeBuffer buffer() {
        return buffer;
    }

    void append(final long timestampNs, final DirectBuffer message, final int length) {
        buffer.putBytes(end + HEADER_LENGTH, message, 0, length);
        sessionHeader
                .wrapAndApplyHeader(buffer, end + DataHeaderFlyweight.HEADER_LENGTH, messageHeader)
                .leadershipTermId(1)
                .clusterSessionId(SESSION)
                .timestamp(timestampNs);
        FrameDescriptor.frameFlags(buffer, end, FrameDescriptor.UNFRAGMENTED);
        FrameDescriptor.frameType(buffer, end, DataHeaderFlyweight.HDR_TYPE_DATA);
        FrameDescriptor.frameLengthOrdered(buffer, end, HEADER_LENGTH + length);
        end = next(end, length);
        FrameDescriptor.frameLengthOrdered(buffer, end, 0);
    }

    int end() {
        return end;
    }

    long timestamp(final int entry) {
        return buffer.getLong(entry + TIMESTAMP, ByteOrder.LITTLE_ENDIAN);
    }

    int length(final int entry) {
        return FrameDescriptor.frameLengthVolatile(buffer, entry) - HEADER_LENGTH;
    }

    static int next(final int entry, final int length) {
        return BitUtil.align(entry + HEADER_LENGTH + length, FrameDescriptor.FRAME_ALIGNMENT);
    }
}
