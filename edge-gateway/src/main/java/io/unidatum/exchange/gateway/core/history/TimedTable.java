package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.PartitionRange;
import io.unidatum.exchange.runtime.postgres.PartitionSearch;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;

/**
 * A table whose ids increase with time. It is indexed by id, so time bounds are first converted to ids by binary
 * search. Otherwise a query about last year would scan all newer rows.
 */
enum TimedTable {
    TRADES("trades", "trades", "trade_id", "traded_at", PartitionSearch.Table.TRADES),
    ORDERS("orders", "orders", "order_id", "created_at", PartitionSearch.Table.ORDERS),

    /** The bounds hold only for stored entries. Those that derive from trades are bounded through {@link #TRADES}. */
    LEDGER_ENTRIES("ledger_entries", "stored_entries", "sequence", "booked_at", PartitionSearch.Table.LEDGER_ENTRIES);

    private static final String PARTITION = """
            SELECT greatest(from_time, 'epoch') AS from_time, to_time FROM partitions
            WHERE table_name = ? AND from_time <= ? AND to_time > ?""";

    /** Searches only the partition that contains the time, since partitions are ordered by time. */
    private static final String FIRST_SINCE = """
            WITH RECURSIVE search (low, high) AS (
              (SELECT (SELECT $id FROM $table WHERE true$partition ORDER BY $id LIMIT 1),
                (SELECT $id + 1 FROM $table WHERE true$partition ORDER BY $id DESC LIMIT 1))
              UNION ALL
              SELECT CASE WHEN probe.$time < ? THEN probe.$id + 1 ELSE low END,
                CASE WHEN probe.$time < ? THEN high ELSE low + (high - low) / 2 END
              FROM search CROSS JOIN LATERAL (
                SELECT $id, $time FROM $table WHERE $id >= low + (high - low) / 2$partition
                ORDER BY $id LIMIT 1) probe
              WHERE low < high)
            SELECT low FROM search WHERE low >= high
            """;

    private final String planName;
    private final String timeColumn;
    private final String firstSince;
    private final PartitionSearch.Table searched;

    TimedTable(
            final String planName,
            final String table,
            final String id,
            final String timeColumn,
            final PartitionSearch.Table searched) {
        this.planName = planName;
        this.timeColumn = timeColumn;
        this.firstSince =
                FIRST_SINCE.replace("$table", table).replace("$id", id).replace("$time", timeColumn);
        this.searched = searched;
    }

    /** Divides a span into the windows that a page reads in turn. Their spans are {@linkplain #bounded bounded}. */
    List<Window> windows(final Connection connection, final Span span) throws SQLException {
        final Span bounded = bounded(connection, span);
        return partitions(connection, span).windows(span.oldestFirst()).stream()
                .map(partitions -> Window.of(bounded, partitions))
                .toList();
    }

    /** Returns a span as a single window, for a query that reads all its rows. */
    Window whole(final Connection connection, final Span span) throws SQLException {
        return Window.of(bounded(connection, span), partitions(connection, span).whole());
    }

    /** Finds the partitions that may hold the rows of a span. */
    PartitionSearch partitions(final Connection connection, final Span span) throws SQLException {
        return new PartitionSearch((sql, rows) -> new BoundQuery(connection, sql).each(rows), searched)
                .during(span.fromNs(), span.beforeNs())
                .fromId(span.fromId())
                .beforeId(span.beforeId());
    }

    /** Adds id bounds derived from a span's time bounds. The result selects the same rows. */
    Span bounded(final Connection connection, final Span span) throws SQLException {
        final long fromId = span.fromNs() == 0 ? 0 : firstSince(connection, span.fromNs(), 0);
        final long beforeId = span.beforeNs() == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : firstSince(connection, span.beforeNs(), Long.MAX_VALUE);
        return new Span(
                Math.max(span.fromId(), fromId),
                Math.min(span.beforeId(), beforeId),
                span.fromNs(),
                span.beforeNs(),
                span.oldestFirst(),
                span.limit());
    }

    private long firstSince(final Connection connection, final long timeNs, final long unknown) throws SQLException {
        final OffsetDateTime time = TimeBounds.time(timeNs);
        final PartitionRange partition = new BoundQuery(connection, PARTITION)
                .with(planName, time, time)
                .first(
                        row -> new PartitionRange(
                                OrderRows.epochNs(row, "from_time"), OrderRows.epochNs(row, "to_time")),
                        null);
        if (partition == null) {
            return unknown;
        }
        return new BoundQuery(connection, firstSince.replace("$partition", partition.condition(timeColumn)))
                .with(time, time)
                .first(row -> row.getLong(1), unknown);
    }
}
