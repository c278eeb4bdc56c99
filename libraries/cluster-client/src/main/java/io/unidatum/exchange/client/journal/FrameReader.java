package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.ChainHash;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FrameEvents;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.JournalSequences;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import org.agrona.DirectBuffer;

/**
 * A reusable flyweight that decodes one journal frame. The whole frame is bounds-checked before any event is delivered.
 * Allocates only for the first packed frame. Not thread safe.
 */
public final class FrameReader {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int LAST_ENCODING_VERSION = EncodingVersions.LAST;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final JournalFrameDecoder frame = new JournalFrameDecoder();
    private final FrameEvents events = new FrameEvents();
    private DirectBuffer buffer;
    private int offset;
    private int length;
    private long firstSequence;
    private long chainHash;
    private long time;
    private int count;
    private boolean isLastOfCommand;

    /** Creates a reader. Call {@link #wrap} before any other method. */
    public FrameReader() {}

    /**
     * Wraps and validates a frame.
     *
     * @param frameBuffer holds the frame, and must not change while this reader is in use.
     * @param frameLength in bytes.
     * @throws MalformedFrameException if the frame is invalid or uses an unsupported encoding version.
     */
    public FrameReader wrap(final DirectBuffer frameBuffer, final int frameOffset, final int frameLength) {
        wrapHeader(frameBuffer, frameOffset, frameLength);
        readEvents();
        return this;
    }

    /** Wraps a frame and validates only its header. Call {@link #readEvents} before {@link #deliver}. */
    void wrapHeader(final DirectBuffer frameBuffer, final int frameOffset, final int frameLength) {
        buffer = frameBuffer;
        offset = frameOffset;
        length = frameLength;
        if (frameLength > JournalLayout.MAX_FRAME_LENGTH) {
            throw new MalformedFrameException("a frame of " + frameLength + " bytes exceeds the maximum length");
        }
        requireRoom(0, HEADER_LENGTH, "frame header");
        header.wrap(buffer, offset);
        if (header.schemaId() != JournalFrameDecoder.SCHEMA_ID
                || header.templateId() != JournalFrameDecoder.TEMPLATE_ID) {
            throw new MalformedFrameException(
                    "not a journal frame: schema " + header.schemaId() + ", template " + header.templateId());
        }
        if (header.blockLength() < JournalFrameDecoder.BLOCK_LENGTH) {
            throw new MalformedFrameException("frame block of " + header.blockLength() + " bytes is too short");
        }
        requireRoom(HEADER_LENGTH, header.blockLength(), "frame block");
        frame.wrap(buffer, offset + HEADER_LENGTH, header.blockLength(), header.version());
        firstSequence = frame.firstSequence();
        chainHash = frame.chainHash();
        time = frame.time();
        count = frame.count();
        isLastOfCommand = frame.flags().lastOfCommand();
        if (frame.encodingVersion() < 1 || frame.encodingVersion() > LAST_ENCODING_VERSION) {
            throw new MalformedFrameException("events are encoded in version " + frame.encodingVersion()
                    + ", this build knows 1 to " + LAST_ENCODING_VERSION + ": upgrade it");
        }
        if (count < 1 || firstSequence < 1 || firstSequence > Long.MAX_VALUE - count) {
            throw new MalformedFrameException("frame of " + count + " events from sequence " + firstSequence);
        }
    }

    /** Validates the events of the wrapped frame, and unpacks them if necessary. */
    void readEvents() {
        final String fault = events.wrap(frame, offset + length);
        if (fault != null) {
            throw new MalformedFrameException(fault);
        }
    }

    int count() {
        return count;
    }

    /** {@return the sequence of the frame's first event} */
    public long firstSequence() {
        return firstSequence;
    }

    /** {@return the sequence of the frame's last event} */
    public long lastSequence() {
        return firstSequence + count - 1;
    }

    /** Returns whether this frame may directly follow the event with the given sequence. */
    public boolean follows(final long sequence) {
        return JournalSequences.follows(frame, sequence);
    }

    /** {@return the hash of all frames before this one} */
    public long chainHash() {
        return chainHash;
    }

    /** {@return the hash of all frames including this one} */
    public long chainHashAfter() {
        return ChainHash.extend(chainHash, buffer, offset, length);
    }

    /** {@return the cluster's time of the events, in nanoseconds} */
    public long time() {
        return time;
    }

    /** {@return whether the frame's last event ends a command} */
    public boolean isLastOfCommand() {
        return isLastOfCommand;
    }

    /**
     * Delivers the events after the given sequence, and the ends of their commands. Does not call
     * {@link JournalHandler#onFrameEnd}.
     */
    public void deliver(final long afterSequence, final JournalHandler handler) {
        if (firstSequence > afterSequence && frame.flags().afterGap()) {
            handler.onGap(firstSequence);
        }
        events.rewind();
        for (long sequence = firstSequence; events.next(); sequence++) {
            if (sequence > afterSequence) {
                final MessageHeaderDecoder event = events.header();
                handler.onEvent(
                        sequence,
                        time,
                        event.templateId(),
                        events.buffer(),
                        events.offset() + HEADER_LENGTH,
                        event.blockLength(),
                        event.version());
                if (events.endsCommand()) {
                    handler.onCommandEnd(sequence);
                }
            }
        }
    }

    private void requireRoom(final int at, final int needed, final String what) {
        if (needed > length - at) {
            throw new MalformedFrameException("frame of " + length + " bytes is cut off in the " + what);
        }
    }
}
