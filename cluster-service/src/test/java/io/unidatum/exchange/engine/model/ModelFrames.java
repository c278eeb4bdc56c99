package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.event.JournalFrameEncoder;

/** Computes the journal's position from the lengths that events have in their frames. */
final class ModelFrames {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH + JournalFrameEncoder.BLOCK_LENGTH;
    private static final int MAX_FRAME = 8192 - 32;
    private static final int ROOM_FOR_COMMAND = 1024;

    /** Whether consecutive commands share frames. */
    boolean isInGroup;

    private ModelPacking packing = new ModelPacking();
    private boolean isPacked;

    /** The total length of the events in the current frame. */
    private int length;

    private long position;

    void beginCommand(final boolean packs) {
        if (!isInGroup || !hasRoom(ROOM_FOR_COMMAND)) {
            endFrame();
        }
        isPacked = packs;
    }

    void add(final byte[] event) {
        if (!hasRoom(event.length)) {
            endFrame();
        }
        if (isPacked) {
            packing.add(new ModelPacking.Message(event, false));
            length = packing.bytes().length;
        } else {
            length += event.length;
        }
    }

    /** The position after the last frame that has ended. */
    long position() {
        return position;
    }

    /** Advances the position past the frame, assuming 16 MiB terms, a 32-byte header and 32-byte alignment. */
    void endFrame() {
        if (length > 0) {
            final int whole = (HEADER + length + 32 + 31) / 32 * 32;
            final long rest = (1 << 24) - position % (1 << 24);
            position += whole > rest ? rest + whole : whole;
            length = 0;
            packing = new ModelPacking();
        }
    }

    private boolean hasRoom(final int eventLength) {
        final int overhead = isPacked ? 3 + (eventLength + 15) / 16 : 0;
        return HEADER + length + eventLength + overhead <= MAX_FRAME;
    }
}
