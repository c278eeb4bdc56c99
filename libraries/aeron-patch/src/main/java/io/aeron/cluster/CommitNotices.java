package io.aeron.cluster;

/**
 * Decides when a leader tells its followers how far the log is committed. No response depends on that notice, so one
 * notice may cover the commits of a short time. The followers then execute the log in batches.
 *
 * <p>Confined to the thread of the consensus module.
 */
final class CommitNotices {
    /**
     * Entries that a follower has not executed use up its receive window. This limit keeps them from stalling the log.
     */
    static final long MAX_UNNOTIFIED_BYTES = 32 * 1024;

    private long delayNs;
    private long notifiedPosition;
    private long dueNs = Long.MAX_VALUE;

    /** Sets the time for which a notice may be held back. It is 0 at first. */
    void delayNs(final long newDelayNs) {
        delayNs = newDelayNs;
    }

    /** Records that the commit position has advanced. */
    void onCommit(final long position, final long nowNs) {
        final boolean isLarge = position - notifiedPosition >= MAX_UNNOTIFIED_BYTES;
        dueNs = Math.min(dueNs, isLarge ? nowNs : nowNs + delayNs);
    }

    void onNotified(final long position) {
        notifiedPosition = position;
        dueNs = Long.MAX_VALUE;
    }

    /** Whether the followers have yet to learn of a commit. */
    boolean isPending() {
        return dueNs != Long.MAX_VALUE;
    }

    /** Returns the time at which the pending notice is due, or {@code Long.MAX_VALUE} if there is none. */
    long dueNs() {
        return dueNs;
    }
}
