package io.unidatum.exchange.engine.journal;

import static io.unidatum.exchange.protocol.JournalLayout.DATA_HEADER_LENGTH;
import static io.unidatum.exchange.protocol.JournalLayout.TERM_LENGTH;

import org.agrona.BitUtil;

/** Computes journal positions with Aeron's framing rules, so that positions can be part of the replicated state. */
public final class JournalPositions {
    private static final int FRAME_ALIGNMENT = 32;

    private JournalPositions() {}

    /**
     * Returns the position after a frame. Header and payload are aligned to 32 bytes. A frame that does not fit in the
     * current term starts the next one, after padding.
     *
     * @param position the position before the frame.
     * @param payloadLength the length of the frame in bytes.
     */
    public static long after(final long position, final int payloadLength) {
        final int aligned = BitUtil.align(payloadLength + DATA_HEADER_LENGTH, FRAME_ALIGNMENT);
        final long restOfTerm = TERM_LENGTH - (position & (TERM_LENGTH - 1));
        return position + aligned + (aligned > restOfTerm ? restOfTerm : 0);
    }
}
