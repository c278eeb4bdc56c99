package io.unidatum.exchange.client.journal;

/**
 * Why a reader has stopped for good.
 *
 * @param memberId whose journal it was found in, -1 if it is nobody's.
 * @param message for an operator: what was found and what to do.
 */
public record JournalFault(Kind kind, int memberId, String message) {
    /** Whether the cluster's history contradicts what was read, so that nothing derived from it may be served. */
    public boolean isHistoryLost() {
        return kind == Kind.AHEAD || kind == Kind.DIVERGED;
    }

    /** What can stop a reader. */
    public enum Kind {
        /** Two histories: a frame's hash or sequence does not follow from what was read before. */
        DIVERGED,
        /** The leader's journal ends before what was read. */
        AHEAD,
        /** No reachable member's recording goes back to the point to start from: load a state image. */
        TRIMMED,
        /** A frame that is not one: the recording is damaged or is not a journal. */
        MALFORMED,
        /** The handler threw an exception. */
        HANDLER
    }
}
