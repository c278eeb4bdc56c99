package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.Side;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Lets an export skip the history in which no row passes its filter. An index for the filter would slow down the
 * ledger's writer. Instead, each checkpoint lists the types of the account's entries and fills since the previous one.
 * Immutable.
 *
 * @param types the column of {@code balance_checkpoints} that lists the types.
 * @param id the column that holds the id by which the rows are paged.
 * @param wanted a query for the id of the wanted asset or market, or null for all. Its parameter is {@code item}.
 * @param code the wanted kind or side.
 */
record Sieve(String types, String id, String wanted, int code, Object item) {
    /**
     * Finds the last checkpoint before which the account has no wanted row from an id on. It tests each type by itself,
     * because the overlap of two arrays would cost the square of the number of markets.
     */
    private static final String SKIPPED = """
            WITH wanted (code, item) AS MATERIALIZED (SELECT ?::integer, ($wanted))
            SELECT owner.id, c.$id, c.booked_at >= ? FROM unnest(?) AS owner (id) LEFT JOIN LATERAL (
              SELECT $id, booked_at FROM balance_checkpoints
              WHERE account_id = owner.id AND $id >= ? AND $id < coalesce((
                SELECT $id FROM balance_checkpoints
                WHERE account_id = owner.id AND $id >= ? AND ($types IS NULL OR EXISTS (
                  SELECT FROM wanted, unnest($types) type WHERE type % 10 = code AND coalesce(type / 10 = item, true)))
                ORDER BY $id LIMIT 1), ?)
              ORDER BY $id DESC LIMIT 1) c ON true""";

    /** The id from which an account may have wanted rows again; {@link Long#MAX_VALUE} if it has no more. */
    private record Start(long account, long id) {}

    /**
     * What the next page has to read.
     *
     * @param accounts those that may have wanted rows at the start of the span; empty at the end of the export.
     * @param span ends where another account may have wanted rows again.
     */
    record Selection(List<Long> accounts, Span span, boolean isWhole) {
        /** Selects all that was requested. */
        static Selection all(final List<Long> accounts, final Span span) {
            return new Selection(accounts, span, true);
        }

        /** Wraps the page that was read for this selection. */
        <T> Excerpt<T> excerpt(final Page<T> page, final Function<T, Long> id) {
            final Long next = Excerpt.of(page, id).next();
            final boolean isCutShort = next == null && span.beforeId() < Long.MAX_VALUE;
            return new Excerpt<>(page, isCutShort ? Long.valueOf(span.beforeId()) : next, isWhole);
        }
    }

    /** Passes the entries of a kind, in one asset or, if that is null, in all. */
    static Sieve ofEntries(final LedgerEntry.Kind kind, final String asset) {
        final String wanted = "SELECT asset_id FROM assets WHERE name = ?";
        return new Sieve("entry_types", "sequence", wanted, kind.code(), asset);
    }

    /** Passes the fills on a side, in one market or, if its id is 0, in all. */
    static Sieve ofFills(final Side side, final int instrumentId) {
        final String wanted = "SELECT nullif(?, 0)";
        return new Sieve("fill_types", "last_trade_id", wanted, side.value(), Integer.toUnsignedLong(instrumentId));
    }

    /** Narrows a span that is read oldest first, and has no last id. */
    Selection select(final Connection connection, final List<Long> accounts, final Span span) throws SQLException {
        // The first page begins at a time, and its last row gives the id from which to search.
        if (span.fromId() == 0) {
            return Selection.all(accounts, span);
        }
        final List<Start> starts = starts(connection, accounts, span);
        final long fromId = starts.stream().mapToLong(Start::id).min().orElseThrow();
        final List<Long> due = new ArrayList<>();
        long beforeId = Long.MAX_VALUE;
        for (final Start start : starts) {
            if (start.id > fromId) {
                beforeId = Math.min(beforeId, start.id);
            } else if (start.id < Long.MAX_VALUE) {
                due.add(start.account);
            }
        }
        final boolean isWhole = fromId == span.fromId() && due.size() == accounts.size();
        return new Selection(due, span.startingAt(fromId).before(beforeId), isWhole);
    }

    private List<Start> starts(final Connection connection, final List<Long> accounts, final Span span)
            throws SQLException {
        final String sql =
                SKIPPED.replace("$wanted", wanted).replace("$types", types).replace("$id", id);
        return new BoundQuery(connection, sql)
                .with(code, item, TimeBounds.time(span.beforeNs()))
                .with(connection.createArrayOf("bigint", accounts.toArray()))
                .with(span.fromId(), span.fromId(), Long.MAX_VALUE)
                .list(row -> new Start(
                        row.getLong(1),
                        row.getBoolean(3) ? Long.MAX_VALUE : Math.max(span.fromId(), row.getLong(2) + 1)));
    }
}
