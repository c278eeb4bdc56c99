package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.event.JournalFrameDecoder;

/** The rule by which the journal's frames are numbered. */
public final class JournalSequences {
    private JournalSequences() {}

    /**
     * Checks a frame's first sequence. Only a frame that declares a gap may skip numbers.
     *
     * @param frame the frame to check.
     * @param previous the sequence of the last event before it.
     * @return whether the frame may come next.
     */
    public static boolean follows(final JournalFrameDecoder frame, final long previous) {
        final long first = frame.firstSequence();
        return first == previous + 1 || first > previous && frame.flags().afterGap();
    }
}
