package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.ChainHash;

/**
 * A read position in the journal: all events up to {@code sequence} have been read, and the next frame starts at
 * {@code position}. A known position is always a frame boundary.
 *
 * @param sequence of the last event known, 0 for none.
 * @param position in bytes at which the next frame begins, or {@link #UNKNOWN_POSITION}.
 * @param chainHash over all frames up to here; meaningless if the position is unknown.
 */
public record JournalPoint(long sequence, long position, long chainHash) {
    /** The position is not known: the reader searches for the sequence. */
    public static final long UNKNOWN_POSITION = -1;

    /** The journal's beginning. */
    public static final JournalPoint START = new JournalPoint(0, 0, ChainHash.INITIAL);

    public JournalPoint {
        if (sequence < 0 || position < UNKNOWN_POSITION) {
            throw new IllegalArgumentException("no journal point: sequence=" + sequence + " position=" + position);
        }
    }

    /** Creates a point from a sequence alone, which may lie within a frame. Earlier history cannot be verified. */
    public static JournalPoint ofSequence(final long sequence) {
        return sequence == 0 ? START : new JournalPoint(sequence, UNKNOWN_POSITION, 0);
    }
}
