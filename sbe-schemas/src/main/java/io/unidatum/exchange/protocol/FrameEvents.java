package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.event.JournalFrameDecoder;
import org.agrona.DirectBuffer;

/**
 * Iterates over the events of a journal frame of any encoding version, as plain SBE messages. The whole frame is
 * checked before the first event. Allocates only for the first packed frame. Not thread safe.
 */
public final class FrameEvents {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    /** A packed event takes at least its tag and one control byte. */
    private static final int MAX_PACKED_EVENTS = JournalLayout.MAX_FRAME_LENGTH / 2;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private MessageUnpacker unpacker;
    private DirectBuffer buffer;
    private boolean isPacked;
    private boolean isLastOfCommand;
    private int first;
    private int count;
    private int index;
    private int offset;

    /**
     * Starts before the first event of a frame.
     *
     * @param frame the frame's decoded block. Its buffer must not change while the events are read.
     * @param end the offset in that buffer at which the frame ends.
     * @return null if the events are well formed, or else a description of the fault.
     */
    public String wrap(final JournalFrameDecoder frame, final int end) {
        buffer = frame.buffer();
        first = frame.limit();
        count = frame.count();
        isPacked = frame.encodingVersion() >= EncodingVersions.GROUPS;
        isLastOfCommand = frame.flags().lastOfCommand();
        rewind();
        return isPacked ? unpack(end) : checkPlain(end);
    }

    /** Goes back to before the first event. */
    public void rewind() {
        index = -1;
    }

    /** Moves to the next event, or returns false if there is none. */
    public boolean next() {
        if (index + 1 >= count) {
            return false;
        }
        index++;
        if (isPacked) {
            offset = unpacker.offset(index);
        } else {
            offset = index == 0 ? first : offset + length();
        }
        header.wrap(buffer, offset);
        return true;
    }

    /** The buffer that holds the current event. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The offset of the current event's SBE header. */
    public int offset() {
        return offset;
    }

    /** The length of the current event, including its SBE header. */
    public int length() {
        return HEADER_LENGTH + header.blockLength();
    }

    /** The SBE header of the current event. */
    public MessageHeaderDecoder header() {
        return header;
    }

    /** Whether the current event is the last one of its command. */
    public boolean endsCommand() {
        return isPacked ? unpacker.isMarked(index) : isLastOfCommand && index == count - 1;
    }

    private String unpack(final int end) {
        if (unpacker == null) {
            unpacker = new MessageUnpacker(MAX_PACKED_EVENTS, JournalLayout.MAX_FRAME_LENGTH);
        }
        if (count < 1 || !unpacker.unpack(buffer, first, end - first, count)) {
            return "the frame does not consist of " + count + " packed events";
        }
        buffer = unpacker.buffer();
        for (int i = 0; i < count; i++) {
            header.wrap(buffer, unpacker.offset(i));
            if (header.schemaId() != JournalFrameDecoder.SCHEMA_ID) {
                return "event of schema " + header.schemaId();
            }
            if (length() != unpacker.length(i)) {
                return "a packed event of " + unpacker.length(i) + " bytes has a block of " + header.blockLength();
            }
        }
        return unpacker.isMarked(count - 1) == isLastOfCommand ? null : "the last event contradicts the frame's flags";
    }

    private String checkPlain(final int end) {
        int at = first;
        for (int i = 0; i < count; i++) {
            if (HEADER_LENGTH > end - at) {
                return "the frame is cut off in the header of event " + i;
            }
            header.wrap(buffer, at);
            if (header.schemaId() != JournalFrameDecoder.SCHEMA_ID) {
                return "event of schema " + header.schemaId();
            }
            if (length() > end - at) {
                return "the frame is cut off in the block of event " + i;
            }
            at += length();
        }
        return at == end ? null : (end - at) + " bytes after the last event";
    }
}
