package io.unidatum.exchange.runtime.postgres;

import java.time.Instant;

/**
 * A range of time that begins and ends where partitions do. As a condition, it keeps PostgreSQL from planning and
 * locking the other partitions, and it rejects no row of its own ones.
 *
 * @param fromNs the start in ns since 1970, or 0 for none.
 * @param beforeNs the exclusive end, or {@link Long#MAX_VALUE} for none.
 */
public record PartitionRange(long fromNs, long beforeNs) {
    /** Every partition. */
    public static final PartitionRange ALL = new PartitionRange(0, Long.MAX_VALUE);

    /** Returns the conditions on a table's time column, each prefixed with AND. */
    public String condition(final String column) {
        return (fromNs > 0 ? " AND " + column + " >= '" + Instant.EPOCH.plusNanos(fromNs) + "'" : "")
                + (beforeNs < Long.MAX_VALUE
                        ? " AND " + column + " < '" + Instant.EPOCH.plusNanos(beforeNs) + "'"
                        : "");
    }
}
