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
 * Numbers the events, fills them into frames and hands those to the sink. The frames are a function of the commands
 * alone: one command's events share no frame with another's.
 */
final class JournalFramer {
    /** Of events that use what schema version 1 added. */
    static final int VERSION_1 = 1;

    /** Of events that use what schema version 2 added. */
    static final int VERSION_2 = 2;

    /** Of events that use what schema version 3 added. */
    static final int VERSION_3 = 3;

    /** Of events that use what schema version 4 added. */
    static final int VERSION_4 = 4;

    /** Of events that use what schema version 5 added. */
    static final int VERSION_5 = 5;

    /** Of events that use what schema version 6 added. */
    static final int VERSION_6 = 6;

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
    /** Whether the last event's header still says what its encoder wrote there. */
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

    /** Skips the sequences up to this one. A frame must follow at once, because no snapshot holds its flag. */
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
     * Makes room for the next event, of schema version 0, and gives it its sequence. Its header will say this block
     * length and version 0, whatever the encoder wrote there: what version 0 knows is encoded as it always was.
     *
     * @return where its SBE header goes in the buffer.
     */
    int next(final int blockLength) {
        return next(blockLength, VERSION_0);
    }

    /** As {@link #next(int)}, for an event that uses what a later schema version added. */
    int next(final int blockLength, final int version) {
        final int at = reserve(blockLength);
        eventBlockLength = blockLength;
        eventVersion = version;
        isUnsealed = true;
        return at;
    }

    /**
     * Makes room for the next event, of schema version 0, gives it its sequence and writes its header.
     *
     * @return where its block goes in {@link #bytes()}.
     */
    int event(final int templateId, final int blockLength) {
        return event(templateId, blockLength, VERSION_0);
    }

    /** As {@link #event(int, int)}, for an event that uses what a later schema version added. */
    int event(final int templateId, final int blockLength, final int version) {
        final int at = reserve(blockLength);
        putLong(bytes, at, LittleEndian.header(blockLength, templateId, JournalFrameEncoder.SCHEMA_ID, version));
        return at + MessageHeaderEncoder.ENCODED_LENGTH;
    }

    /** The frame in hand. Events that {@link #event} made room for are written into it. */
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
