package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;

/**
 * A table whose ids increase with time. It is indexed by id, so time bounds are first converted to ids by binary
 * search. Otherwise a query about last year would scan all newer rows.
 */
enum TimedTable {
    TRADES("trades", "trades", "trade_id", "traded_at"),
    ORDERS("orders", "orders", "order_id", "created_at"),

    /** The bounds hold only for stored entries. Those that derive from trades are bounded through {@link #TRADES}. */
    LEDGER_ENTRIES("ledger_entries", "stored_entries", "sequence", "booked_at");

    /** Searches only the partition that contains the time, since partitions are ordered by time. */
    private static final String FIRST_SINCE = """
            WITH RECURSIVE part AS MATERIALIZED (
              SELECT from_time, to_time FROM partitions WHERE table_name = '$name' AND from_time <= ? AND to_time > ?),
            search (low, high) AS (
              (SELECT (SELECT $id FROM $table WHERE $time >= (SELECT from_time FROM part)
                  AND $time < (SELECT to_time FROM part) ORDER BY $id LIMIT 1),
                (SELECT $id + 1 FROM $table WHERE $time >= (SELECT from_time FROM part)
                  AND $time < (SELECT to_time FROM part) ORDER BY $id DESC LIMIT 1))
              UNION ALL
              SELECT CASE WHEN probe.$time < ? THEN probe.$id + 1 ELSE low END,
                CASE WHEN probe.$time < ? THEN high ELSE low + (high - low) / 2 END
              FROM search CROSS JOIN LATERAL (
                SELECT $id, $time FROM $table WHERE $id >= low + (high - low) / 2
                  AND $time >= (SELECT from_time FROM part) AND $time < (SELECT to_time FROM part)
                ORDER BY $id LIMIT 1) probe
              WHERE low < high)
            SELECT low FROM search WHERE low >= high
            """;

    private final String firstSince;

    TimedTable(final String name, final String table, final String id, final String time) {
        this.firstSince = FIRST_SINCE
                .replace("$name", name)
                .replace("$table", table)
                .replace("$id", id)
                .replace("$time", time);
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
        return new BoundQuery(connection, firstSince)
                .with(time, time, time, time)
                .first(row -> row.getLong(1), unknown);
    }
}
