package io.aeron.cluster;

/**
 * Lets an application whose threads sleep save wake-ups on the way to a commit. These operations affect when positions
 * are reported, but never the conditions for a commit. None of them blocks. Call them between two duty cycles of the
 * consensus module, on its thread or under a lock that excludes it.
 */
public interface CommitControl {
    /** Lets a leader hold back its notice of a commit to the followers for up to the given time. */
    void delayNotices(long delayNs);

    /** Returns the time until the leader's next duty cycle must send a notice, or {@code Long.MAX_VALUE} for none. */
    long nextNoticeNs();

    /** Whether there is no election, snapshot or shutdown, in which the consensus module waits for the service. */
    boolean isSteady();

    /** Returns a live view of the times that decide when the consensus module needs its next duty cycle. */
    ConsensusTimes times();

    /**
     * Acts on a flush of the log. A follower offers its new position to the leader.
     *
     * @return false if the consensus module needs a duty cycle, for example because the flush completes a commit.
     */
    boolean onRecorded();
}
