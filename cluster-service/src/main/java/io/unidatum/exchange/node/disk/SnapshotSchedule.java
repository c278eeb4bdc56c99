package io.unidatum.exchange.node.disk;

import io.unidatum.exchange.node.archive.SnapshotList;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a snapshot is due, based on the age of the last one and on how much a restart would replay. The log
 * measures the commands, and the journal the events. No snapshot is due if the log has not grown. Immutable.
 *
 * @param intervalNs the age that triggers a snapshot; 0 disables this trigger.
 * @param logBytes the log growth that triggers a snapshot; 0 disables this trigger.
 * @param journalBytes the journal growth that triggers a snapshot; 0 disables this trigger.
 */
record SnapshotSchedule(long intervalNs, long logBytes, long journalBytes) {
    /** The schedule while the disk is nearly full. */
    static final SnapshotSchedule SCARCE = new SnapshotSchedule(TimeUnit.SECONDS.toNanos(10), 0, 0);

    /** A shorter log or journal replays in a fraction of a second. */
    private static final long MIN_BYTES_BEFORE_STOP = 1024 * 1024;

    /** Replaying a byte takes about as long as writing this many bytes of a snapshot. */
    private static final int REPLAY_COST = 4;

    /**
     * Returns the schedule of a running cluster. A large state needs more events, or the nodes would write snapshots
     * all the time.
     */
    static SnapshotSchedule regular(final HousekeepingContext ctx, final long lastSnapshotBytes) {
        final long journalBytes =
                ctx.snapshotJournalBytes == 0 ? 0 : Math.max(ctx.snapshotJournalBytes, 2 * lastSnapshotBytes);
        return new SnapshotSchedule(ctx.snapshotIntervalNs, ctx.snapshotLogBytes, journalBytes);
    }

    /** Returns the schedule for a stopping member, which needs a snapshot only if that is quicker than a replay. */
    static SnapshotSchedule beforeStop(final long lastSnapshotBytes) {
        final long bytes = Math.max(MIN_BYTES_BEFORE_STOP, lastSnapshotBytes / REPLAY_COST);
        return new SnapshotSchedule(0, bytes, bytes);
    }

    /**
     * Whether a snapshot is due.
     *
     * @param journalGrowth the bytes that the journal has grown by since the last snapshot.
     * @param nowNs time of day in the cluster's unit, ns since 1970.
     */
    boolean isDue(final SnapshotList list, final long logPosition, final long journalGrowth, final long nowNs) {
        final SnapshotList.Snapshot last = list.newest();
        final long lastPosition = last == null ? 0 : last.logPosition();
        final long lastTime = last == null ? list.firstTermTime() : last.time();
        if (lastTime == 0 || logPosition <= lastPosition) {
            return false;
        }
        return isFullPeriod(nowNs - lastTime, logPosition - lastPosition)
                || journalBytes > 0 && journalGrowth >= journalBytes;
    }

    /**
     * Returns the position from which the log is kept for members, standbys and backups that are behind. It lies a full
     * period before the newest snapshot, so that extra snapshots do not shorten the time that a member may be away.
     */
    long keptLogPosition(final SnapshotList list) {
        if (intervalNs == 0 && logBytes == 0) {
            return Long.MAX_VALUE;
        }
        final SnapshotList.Snapshot newest = list.newest();
        return list.snapshots().stream()
                .filter(older -> isFullPeriod(newest.time() - older.time(), newest.logPosition() - older.logPosition()))
                .mapToLong(SnapshotList.Snapshot::logPosition)
                .findFirst()
                .orElse(0);
    }

    private boolean isFullPeriod(final long ageNs, final long logGrowth) {
        return intervalNs > 0 && ageNs >= intervalNs || logBytes > 0 && logGrowth >= logBytes;
    }
}
