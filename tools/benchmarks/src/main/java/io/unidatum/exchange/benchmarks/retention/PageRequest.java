package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.gateway.core.history.FillFilter;
import io.unidatum.exchange.gateway.core.history.FillRows;
import io.unidatum.exchange.gateway.core.history.History;
import io.unidatum.exchange.gateway.core.history.LedgerEntry;
import io.unidatum.exchange.gateway.core.history.LedgerRows;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.history.Stored;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * One of the gateway's queries for a page of a {@link PagedLedger}. Immutable.
 *
 * @param query returns the ids of the page's rows.
 * @param plainSql selects the same ids in the simplest way, with one more if there is a further page.
 */
record PageRequest(String name, int limit, History.SqlQuery<List<Long>> query, String plainSql) {
    private static final String FILLS = "SELECT trade_id AS id FROM trades WHERE %d IN (maker_account, taker_account)";
    private static final String ORDERS = "SELECT order_id AS id FROM orders WHERE account_id = %d AND status > 2";

    /** A trade gives each party three entries: the base asset, the quote asset and the fee. */
    private static final String ENTRIES = """
            SELECT sequence AS id FROM stored_entries WHERE account_id = %1$d
            UNION ALL
            SELECT sequence FROM generate_series(1, 3), (
              SELECT sequence FROM booked_trades WHERE %1$d IN (maker_account, taker_account)
              ORDER BY trade_id DESC LIMIT %2$d) newest""";

    static PageRequest fills(final String name, final long account, final Span span) {
        final FillFilter filter = new FillFilter(account, false, 0, 0, span);
        return of(name, account, span, FillRows.of(List.of(account), filter), Fill::tradeId, FILLS.formatted(account));
    }

    static PageRequest closedOrders(final String name, final long account, final Span span) {
        final OrderRows rows = new OrderRows(new InstrumentDirectory());
        final OrderFilter filter = new OrderFilter(account, 0, OrderFilter.CLOSED, null, span);
        final History.SqlQuery<List<OrderRecord>> query = connection -> rows.closed(connection, filter, Long.MAX_VALUE);
        return of(name, account, span, query, OrderRecord::orderId, ORDERS.formatted(account));
    }

    static PageRequest newestEntries(final String name, final long account, final int limit) {
        final Span span = Span.newest(limit);
        final History.SqlQuery<List<LedgerEntry>> query = LedgerRows.of(List.of(account), null, span);
        return of(name, account, span, query, LedgerEntry::sequence, ENTRIES.formatted(account, limit));
    }

    private static <T> PageRequest of(
            final String name,
            final long account,
            final Span span,
            final History.SqlQuery<List<T>> rows,
            final Function<T, Long> id,
            final String allIds) {
        final History.SqlQuery<Stored<List<T>>> stored = Stored.of(account, rows);
        return new PageRequest(
                name,
                span.limit(),
                connection -> stored.run(connection).value().stream().map(id).toList(),
                "SELECT id FROM (" + allIds + ") ids ORDER BY id DESC LIMIT " + (span.limit() + 1));
    }

    List<Long> expectedIds(final Connection connection) throws SQLException {
        return Sql.list(connection, plainSql, row -> row.getLong(1));
    }

    /** Throws unless the ids are the expected ones. A query may return any number of rows beyond the first extra. */
    void check(final List<Long> ids, final List<Long> expected) {
        if (!ids.subList(0, Math.min(ids.size(), limit + 1)).equals(expected)) {
            throw new IllegalStateException("FAILED: the page " + name + " has " + ids + " instead of " + expected);
        }
    }
}
