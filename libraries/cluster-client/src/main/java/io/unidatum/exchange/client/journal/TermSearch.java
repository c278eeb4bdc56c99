package io.unidatum.exchange.client.journal;

import io.unidatum.exchange.protocol.JournalLayout;

/**
 * Finds a replay position for a sequence whose position is unknown. The start of the recording and of every term is a
 * frame boundary, so a binary search over these positions finds the right term in a few probes. Not reusable.
 */
final class TermSearch {
    private final long startPosition;
    private final long firstTermStart;
    private final long wantedSequence;
    private int low;
    private int high;
    private int probe;
    private boolean isStartKnown;

    TermSearch(final long startPosition, final long recordedPosition, final long wantedSequence) {
        this.startPosition = startPosition;
        this.firstTermStart = (startPosition / JournalLayout.TERM_LENGTH + 1) * JournalLayout.TERM_LENGTH;
        this.wantedSequence = wantedSequence;
        this.high = recordedPosition <= firstTermStart
                ? 0
                : (int) ((recordedPosition - 1 - firstTermStart) / JournalLayout.TERM_LENGTH) + 1;
    }

    /** The frame position to probe next, initially the start of the recording. */
    long probePosition() {
        return positionOf(probe);
    }

    /** Narrows the search with the first sequence of the frame at {@link #probePosition()}. */
    void onFirstSequence(final long firstSequence) {
        isStartKnown = true;
        if (firstSequence <= wantedSequence) {
            low = probe;
        } else {
            high = probe - 1;
        }
        probe = (low + high + 1) >>> 1;
    }

    /** Whether the recording begins after the wanted sequence. */
    boolean isTooLate() {
        return high < 0;
    }

    /** Whether the search is complete, in which case {@link #probePosition()} is the result. */
    boolean isDone() {
        return isStartKnown && low >= high;
    }

    private long positionOf(final int candidate) {
        return candidate == 0 ? startPosition : firstTermStart + (candidate - 1L) * JournalLayout.TERM_LENGTH;
    }
}
