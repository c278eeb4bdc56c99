package io.unidatum.exchange.engine;

import static io.unidatum.exchange.engine.LittleEndian.putByte;
import static io.unidatum.exchange.engine.LittleEndian.putLong;
import static io.unidatum.exchange.engine.LittleEndian.putShort;

import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.JournalFrameEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Assigns sequences to events, packs them into frames and passes the frames to the sink. Framing is deterministic, and
 * a frame never contains events of more than one command.
 */
final class JournalFramer {
    /** Schema versions for event headers. An event is marked with the version whose additions it uses. */
    static final int VERSION_1 = 1;

    static final int VERSION_2 = 2;

    static final int VERSION_3 = 3;

    static final int VERSION_4 = 4;

    static final int VERSION_5 = 5;

    static final int VERSION_6 = 6;
    static final int VERSION_7 = 7;

    private static final int VERSION_0 = 0;
    static final int FIRST_ENCODING_VERSION = 1;
    static final int LAST_ENCODING_VERSION = EncodingVersions.LAST;
    private static final int FRAME_HEADER_LENGTH =
            MessageHeaderEncoder.ENCODED_LENGTH + JournalFrameEncoder.BLOCK_LENGTH;

    private static final long FRAME_HEADER = LittleEndian.header(
            JournalFrameEncoder.BLOCK_LENGTH,
            JournalFrameEncoder.TEMPLATE_ID,
            JournalFrameEncoder.SCHEMA_ID,
            VERSION_0);
    private static final int LAST_OF_COMMAND = 1;
    private static final int AFTER_GAP = 2;

    private final byte[] bytes = new byte[JournalLayout.MAX_FRAME_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final JournalSink sink;

    private long time;
    private int eventOffset;
    private int eventBlockLength;
    private int eventVersion;
    /** Whether the last event's header still needs its block length and version overwritten. */
    private boolean isUnsealed;

    private int encodingVersion;
    private int length;
    private int count;
    private int gapFlag;
    private long sequenceBefore;

    private long lastSequence;
    private long chainHash = ChainHash.INITIAL;
    private long position;

    JournalFramer(final JournalSink sink) {
        this.sink = sink;
    }

    /**
     * Advances the last sequence to the given value, and flags the next frame as following a gap. The caller must write
     * that frame immediately, because the pending flag is not stored in snapshots.
     */
    void skipTo(final long sequence) {
        lastSequence = Math.max(lastSequence, sequence);
        gapFlag = AFTER_GAP;
    }

    /** Begins a command's events. */
    void begin(final long commandTime, final int version) {
        time = commandTime;
        encodingVersion = version;
        length = 0;
        count = 0;
        sequenceBefore = lastSequence;
    }

    /**
     * Reserves space and a sequence for the next event, in schema version 0. The header written by the encoder is later
     * overwritten with this block length and version 0, so that existing events keep their original encoding.
     *
     * @return the buffer offset of the event's SBE header.
     */
    int next(final int blockLength) {
        return next(blockLength, VERSION_0);
    }

    /** As {@link #next(int)}, for an event that needs a later schema version. */
    int next(final int blockLength, final int version) {
        final int at = reserve(blockLength);
        eventBlockLength = blockLength;
        eventVersion = version;
        isUnsealed = true;
        return at;
    }

    /**
     * Reserves space and a sequence for the next event, in schema version 0, and writes its header.
     *
     * @return the offset of the event's block in {@link #bytes()}.
     */
    int event(final int templateId, final int blockLength) {
        return event(templateId, blockLength, VERSION_0);
    }

    /** As {@link #event(int, int)}, for an event that needs a later schema version. */
    int event(final int templateId, final int blockLength, final int version) {
        final int at = reserve(blockLength);
        putLong(bytes, at, LittleEndian.header(blockLength, templateId, JournalFrameEncoder.SCHEMA_ID, version));
        return at + MessageHeaderEncoder.ENCODED_LENGTH;
    }

    /** The current frame, into which callers write the events reserved by {@link #event}. */
    byte[] bytes() {
        return bytes;
    }

    private int reserve(final int blockLength) {
        sealEvent();
        final int needed = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        if (count != 0 && length + needed > JournalLayout.MAX_FRAME_LENGTH) {
            finishFrame(false);
        }
        if (count == 0) {
            length = FRAME_HEADER_LENGTH;
        }
        eventOffset = length;
        length += needed;
        count++;
        lastSequence++;
        return eventOffset;
    }

    MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Ends a command's events. */
    void end() {
        if (count != 0) {
            sealEvent();
            finishFrame(true);
        }
    }

    /** The sequence of the command's first event; 0 if it has none. */
    long firstOfCommand() {
        return lastSequence == sequenceBefore ? 0 : sequenceBefore + 1;
    }

    /** The sequence of the command's last event; 0 if it has none. */
    long lastOfCommand() {
        return lastSequence == sequenceBefore ? 0 : lastSequence;
    }

    long lastSequence() {
        return lastSequence;
    }

    long chainHash() {
        return chainHash;
    }

    long position() {
        return position;
    }

    void restore(final long sequence, final long hash, final long journalPosition) {
        lastSequence = sequence;
        chainHash = hash;
        position = journalPosition;
    }

    private void sealEvent() {
        if (isUnsealed) {
            header.wrap(buffer, eventOffset).blockLength(eventBlockLength).version(eventVersion);
            isUnsealed = false;
        }
    }

    private void finishFrame(final boolean lastOfCommand) {
        final long firstSequence = lastSequence - count + 1;
        final byte[] to = bytes;
        final int at = MessageHeaderEncoder.ENCODED_LENGTH;
        putLong(to, 0, FRAME_HEADER);
        putLong(to, at + JournalFrameEncoder.firstSequenceEncodingOffset(), firstSequence);
        putLong(to, at + JournalFrameEncoder.timeEncodingOffset(), time);
        putLong(to, at + JournalFrameEncoder.chainHashEncodingOffset(), chainHash);
        putShort(to, at + JournalFrameEncoder.countEncodingOffset(), count);
        putShort(to, at + JournalFrameEncoder.encodingVersionEncodingOffset(), encodingVersion);
        putByte(to, at + JournalFrameEncoder.flagsEncodingOffset(), (lastOfCommand ? LAST_OF_COMMAND : 0) | gapFlag);
        gapFlag = 0;
        chainHash = ChainHash.extend(chainHash, buffer, 0, length);
        position = JournalPositions.after(position, length);
        final int frameCount = count;
        count = 0;
        sink.onFrame(buffer, 0, length, firstSequence, frameCount, chainHash, position);
    }
}
