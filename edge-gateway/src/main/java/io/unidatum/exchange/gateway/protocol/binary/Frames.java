package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.protocol.SimpleOpenFraming;
import org.agrona.ExpandableArrayBuffer;

/** A growing run of encoded frames. Not thread safe, but it may be handed to another thread once it is complete. */
final class Frames {
    private static final int INITIAL_LENGTH = 512;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(INITIAL_LENGTH);
    private int length;
    private int count;

    /** Appends a copy of the frame at the start of the array. */
    Frames add(final byte[] frame, final int frameLength) {
        return add(frame, 0, frameLength);
    }

    Frames add(final byte[] source, final int offset, final int frameLength) {
        buffer.putBytes(length, source, offset, frameLength);
        length += frameLength;
        count++;
        return this;
    }

    /** Replaces the frame at an offset with one of the same length. */
    void overwrite(final int offset, final byte[] frame, final int frameLength) {
        buffer.putBytes(offset, frame, 0, frameLength);
    }

    /** Returns a copy without the messages of one template. */
    Frames without(final int templateId) {
        final Frames others = new Frames();
        int offset = 0;
        while (offset < length) {
            final int frameLength = SimpleOpenFraming.frameLength(buffer, offset);
            if (CommandGate.templateId(buffer, offset + SimpleOpenFraming.HEADER_LENGTH) != templateId) {
                others.add(bytes(), offset, frameLength);
            }
            offset += frameLength;
        }
        return others;
    }

    /** Returns the array whose first {@link #length} bytes are the frames. */
    byte[] bytes() {
        return buffer.byteArray();
    }

    int length() {
        return length;
    }

    int count() {
        return count;
    }
}
