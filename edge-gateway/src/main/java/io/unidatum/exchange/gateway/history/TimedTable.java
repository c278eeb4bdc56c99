package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.OffsetDateTime;

/**
 * A table whose ids grow with time. Its indexes are by id, so a time is turned into one first, by halving: without that
 * a question about last year would read all rows since.
 */
enum TimedTable {
    TRADES("trades", "trade_id", "traded_at"),
    ORDERS("orders", "order_id", "created_at"),
    LEDGER_ENTRIES("ledger_entries", "sequence", "booked_at");

    /** Looks into the one partition that has the time: all before it are older, all behind it younger. */
    private static final String FIRST_SINCE = """
            WITH RECURSIVE part AS MATERIALIZED (
              SELECT from_time, to_time FROM partitions WHERE table_name = '$table' AND from_time <= ? AND to_time > ?),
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

    TimedTable(final String table, final String id, final String time) {
        this.firstSince =
                FIRST_SINCE.replace("$table", table).replace("$id", id).replace("$time", time);
    }

    /** Derives bounds by id from a span's times. The new span has the same rows. */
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
        return new Query(connection, firstSince).with(time, time, time, time).first(row -> row.getLong(1), unknown);
    }
}
