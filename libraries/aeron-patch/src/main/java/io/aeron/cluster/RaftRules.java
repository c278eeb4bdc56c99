package io.aeron.cluster;

/**
 * The safety rules of Raft that the patch adds to Aeron Cluster. {@code docs/contributors/consensus.md} shows how each
 * of them prevents the loss of committed entries.
 *
 * <p>Each rule is a separate method so that the simulator can remove it and prove that the tests notice.
 */
public final class RaftRules {
    /** The log term and log position of a term notice. No member votes for a candidate with such a log. */
    static final long NO_LOG = -1;

    private RaftRules() {}

    /**
     * Rule 1: a member does not follow a leader of an earlier term than one it has promised. Its vote told the later
     * leader that its log holds nothing more, so it must not help an earlier leader to commit.
     */
    static boolean mayFollow(final long leadershipTermId, final long promisedTermId) {
        return leadershipTermId >= promisedTermId;
    }

    /**
     * Rule 2: a canvassed position counts towards the quorum only if the log ends in the leader's term. A log that ends
     * in an earlier term may have other entries at the same positions. So may the log of a member that has moved on to
     * a later term, because a recording log also has entries for the terms that were skipped.
     */
    static boolean isLogOfTerm(final long logTermId, final long promisedTermId, final long leadershipTermId) {
        return logTermId == leadershipTermId && promisedTermId == leadershipTermId;
    }

    /**
     * Rule 3: leader and followers record a new term before their logs count in it. The entry in the recording log
     * plays the part of Raft's no-op entry: once a majority has it, no member that lacks the inherited log can win an
     * election. Until then the inherited log is not committed, however many members hold it.
     */
    static boolean mustRecordTerm(final long lastRecordedTermId, final long leadershipTermId) {
        return lastRecordedTermId < leadershipTermId;
    }

    /**
     * Rule 4: a position report counts only in the term in which it was sent. A follower can record more than its
     * leader, and that leader writes other entries at those positions if it is elected again.
     */
    static boolean isReportOfTerm(final long reportTermId, final long leadershipTermId) {
        return reportTermId == leadershipTermId;
    }

    /**
     * Rule 5: a follower never truncates entries of its leader's own term. An announcement that asks for this was sent
     * before those entries were written, and has arrived late.
     */
    static boolean mayTruncate(final long logTermId, final long leadershipTermId) {
        return logTermId < leadershipTermId;
    }

    /**
     * Rule 6: a commit position applies only to the log of its own term. If the same member leads again, it may have
     * replaced entries that this follower still holds.
     */
    static boolean isCommitOfTerm(final long commitTermId, final long leadershipTermId) {
        return commitTermId == leadershipTermId;
    }

    /**
     * Recognises a term notice: a vote request without a log, by which a member tells a leader of a later term. Aeron
     * has no reply that carries a term, and a new message would not be understood during an upgrade.
     */
    static boolean isTermNotice(final long logPosition) {
        return logPosition == NO_LOG;
    }
}
