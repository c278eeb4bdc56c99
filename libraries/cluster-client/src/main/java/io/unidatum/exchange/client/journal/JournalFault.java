package io.unidatum.exchange.client.journal;

/**
 * A fault that has permanently stopped a reader.
 *
 * @param memberId the member whose journal revealed the fault; -1 if it is not specific to one member.
 * @param message a description and remedy for the operator.
 */
public record JournalFault(Kind kind, int memberId, String message) {
    /** Whether the cluster's history contradicts what was read, so that nothing derived from it may be served. */
    public boolean isHistoryLost() {
        return kind == Kind.AHEAD || kind == Kind.DIVERGED;
    }

    /** The categories of fault. */
    public enum Kind {
        /** The histories differ: a frame's hash or sequence does not continue the frames already read. */
        DIVERGED,
        /** The reader is ahead of the end of the leader's journal. */
        AHEAD,
        /**
         * No member still retains the start point or, for a {@link StateFollower}, no available member does. Load a
         * state image instead.
         */
        TRIMMED,
        /** A frame is invalid: the recording is corrupt or is not a journal. */
        MALFORMED,
        /** The handler threw an exception. */
        HANDLER
    }
}
