package io.unidatum.exchange.node.disk;

import io.unidatum.exchange.node.archive.SnapshotList;

/**
 * Decides when a snapshot is due, based on the age of the last one and the growth of the log since then. No snapshot is
 * due if the log has not grown. Immutable.
 *
 * @param intervalNs the age that triggers a snapshot; 0 disables this trigger.
 * @param logBytes the log growth that triggers a snapshot; 0 disables this trigger.
 */
record SnapshotSchedule(long intervalNs, long logBytes) {
    /**
     * Whether a snapshot is due.
     *
     * @param nowNs time of day in the cluster's unit, ns since 1970.
     */
    boolean isDue(final SnapshotList list, final long logPosition, final long nowNs) {
        final SnapshotList.Snapshot last = list.newest();
        final long lastPosition = last == null ? 0 : last.logPosition();
        final long lastTime = last == null ? list.firstTermTime() : last.time();
        if (lastTime == 0 || logPosition <= lastPosition) {
            return false;
        }
        return intervalNs > 0 && nowNs - lastTime >= intervalNs
                || logBytes > 0 && logPosition - lastPosition >= logBytes;
    }
}
