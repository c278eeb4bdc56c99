package io.aeron.cluster;

import java.util.concurrent.TimeUnit;

/**
 * The timeouts of one election, in nanoseconds. Most steps wait for a flush, so fixed timeouts would let one slow disk
 * prevent every election. They therefore allow for this member's own flush time, which it can measure, and double after
 * each failure, which covers the other members' disks. Confined to the thread of the consensus module.
 */
public final class ElectionTimeouts {
    /** How much longer than the election timeout a ballot can stay open. */
    public static final long MAX_BALLOT_EXTENSION_NS = TimeUnit.SECONDS.toNanos(10);

    /** A flush up to this time fits into the configured timeouts, and must not lengthen an ordinary election. */
    private static final long QUICK_FLUSH_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A voter waits longest: for the winner to record its term in two flushes, and for a slower vote before that. */
    private static final int FLUSHES_PER_STEP = 3;

    private static final int MAX_BALLOT_DOUBLINGS = 6;
    private static final int MAX_JOIN_DOUBLINGS = 3;

    private final long electionTimeoutNs;
    private final long heartbeatTimeoutNs;
    private final int memberCount;
    private long slowFlushNs;
    private int ballotDoublings;
    private int joinDoublings;

    ElectionTimeouts(final long electionTimeoutNs, final long heartbeatTimeoutNs, final int memberCount) {
        this.electionTimeoutNs = electionTimeoutNs;
        this.heartbeatTimeoutNs = heartbeatTimeoutNs;
        this.memberCount = memberCount;
    }

    /** Records a flush of the term. Its effect is limited, so that one stall does not hold up the later steps. */
    void onFlush(final long durationNs) {
        slowFlushNs = durationNs > QUICK_FLUSH_NS ? Math.min(durationNs, heartbeatTimeoutNs) : 0;
    }

    void onBallotFailed() {
        ballotDoublings = Math.min(ballotDoublings + 1, MAX_BALLOT_DOUBLINGS);
    }

    /** Makes the next ballot long enough for a vote that came this long after the last one began. */
    void onLateVote(final long delayNs) {
        while (ballotDoublings < MAX_BALLOT_DOUBLINGS && (electionTimeoutNs << ballotDoublings) <= delayNs) {
            ballotDoublings++;
        }
    }

    void onJoinFailed() {
        joinDoublings = Math.min(joinDoublings + 1, MAX_JOIN_DOUBLINGS);
    }

    /**
     * How long to wait before standing for election. A slow member lets the quick ones go first. A candidate flushes
     * its term before it asks for votes, so two slow members split the vote unless they stand more than a flush apart.
     *
     * @param turn this member's place in the order of candidates, from 0 to 1.
     */
    long nominationDelayNs(final double turn) {
        final long spacingNs = 2 * slowFlushNs;
        final long windowNs = (electionTimeoutNs << ballotDoublings) / 2 + memberCount * spacingNs;
        return spacingNs + (long) (turn * windowNs);
    }

    /** How long a candidate waits for a majority, and a voter for the winner. */
    long ballotNs() {
        final long wantedNs = (electionTimeoutNs << ballotDoublings) + FLUSHES_PER_STEP * slowFlushNs;
        return Math.min(wantedNs, electionTimeoutNs + MAX_BALLOT_EXTENSION_NS);
    }

    /** How long a new leader may be silent. It sends no heartbeat while it flushes. */
    long leaderSilenceNs() {
        return heartbeatTimeoutNs + FLUSHES_PER_STEP * slowFlushNs;
    }

    /**
     * How long after the election no member counts as silent. A member that closes its election waits for its archive,
     * which is still flushing the start of the log, so the allowance is what the ballots have needed for flushes.
     */
    long graceNs() {
        return ballotNs() - electionTimeoutNs;
    }

    /** How long a follower waits for an archive while it copies or joins the leader's log. */
    long joinNs() {
        return (heartbeatTimeoutNs << joinDoublings) + FLUSHES_PER_STEP * slowFlushNs;
    }
}
