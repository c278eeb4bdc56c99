package io.unidatum.exchange.ledger.archive;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;

/**
 * A row of {@code partitions} or {@code merged_partitions}.
 *
 * @param from the first time in the partition, or {@link Instant#MIN} if it has no lower bound.
 * @param to the exclusive end.
 */
record PartitionBounds(String name, Instant from, Instant to) {
    static PartitionBounds read(final ResultSet row) throws SQLException {
        final OffsetDateTime from = row.getObject("from_time", OffsetDateTime.class);
        return new PartitionBounds(
                row.getString("name"),
                from.equals(OffsetDateTime.MIN) ? Instant.MIN : from.toInstant(),
                row.getObject("to_time", OffsetDateTime.class).toInstant());
    }

    boolean contains(final PartitionBounds other) {
        return !other.from.isBefore(from) && !other.to.isAfter(to);
    }

    /** Returns the bounds as a condition on a table's time column. */
    String condition(final String column) {
        return (hasStart() ? column + " >= '" + from + "' AND " : "") + column + " < '" + to + "'";
    }

    /** Returns the clause that attaches a partition with these bounds. */
    String clause() {
        return "FOR VALUES FROM (" + (hasStart() ? "'" + from + "'" : "MINVALUE") + ") TO ('" + to + "')";
    }

    /** Returns the start as PostgreSQL reads it. */
    String fromText() {
        return hasStart() ? from.toString() : "-infinity";
    }

    private boolean hasStart() {
        return !from.equals(Instant.MIN);
    }
}
