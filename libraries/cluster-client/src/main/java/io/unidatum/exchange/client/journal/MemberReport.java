package io.unidatum.exchange.client.journal;

/** The fields of a node's {@code /health} that describe its role and its journal. */
record MemberReport(
        int memberId,
        String role,
        boolean election,
        long term,
        long commitPosition,
        long servicePosition,
        long lastSequence,
        String chainHash,
        long journalPosition,
        long recordedPosition,
        boolean journalLive,
        long factsAgeMs) {
    /** Maximum age of a usable report. It is well below the survey interval, so each survey sees a new sample. */
    private static final long MAX_AGE_MS = 500;

    /** Whether the member has recently been a leader or a follower in the given term. */
    boolean isActiveIn(final long leadershipTerm) {
        return !election && term == leadershipTerm && factsAgeMs <= MAX_AGE_MS;
    }

    boolean claimsLeadership() {
        return "LEADER".equals(role) && isActiveIn(term);
    }

    /** Whether the member has executed its committed log and recorded its journal, so is not blocked mid-command. */
    boolean isSettled() {
        return servicePosition >= commitPosition && recordedPosition >= journalPosition;
    }

    JournalPoint journalEnd() {
        return new JournalPoint(lastSequence, journalPosition, Long.parseUnsignedLong(chainHash, 16));
    }
}
