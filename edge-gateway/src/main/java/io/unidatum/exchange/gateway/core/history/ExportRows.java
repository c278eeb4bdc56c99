package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.history.Sieve.Selection;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.Side;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the pages of exports with a filter that no index serves. The first account is the master. A span must be read
 * oldest first, and have no last id. Stateless.
 */
final class ExportRows {
    private ExportRows() {}

    /**
     * Reads a page that has the next entries of a kind.
     *
     * @param asset null for all.
     * @param needsOthers whether an account's entries must be consecutive within the page, as running totals require.
     */
    static Excerpt<LedgerEntry> entries(
            final Connection connection,
            final List<Long> accounts,
            final String asset,
            final LedgerEntry.Kind kind,
            final boolean needsOthers,
            final Span span)
            throws SQLException {
        final boolean withTrades = needsOthers || kind.occursInTrades();
        final Selection selection = Sieve.ofEntries(kind, asset).select(connection, accounts, span);
        final History.SqlQuery<List<LedgerEntry>> rows = withTrades
                ? LedgerRows.of(selection.accounts(), asset, selection.span())
                : LedgerRows.outsideTrades(selection.accounts(), asset, kind, selection.span());
        final Page<LedgerEntry> page =
                page(connection, accounts.get(0), selection, rows, TimedTable.LEDGER_ENTRIES, LedgerEntry::sequence);
        final Excerpt<LedgerEntry> excerpt = selection.excerpt(page, LedgerEntry::sequence);
        return withTrades ? excerpt : new Excerpt<>(page, excerpt.next(), false);
    }

    /** Reads a page that has the next fills on a side. */
    static Excerpt<Fill> fills(
            final Connection connection, final List<Long> accounts, final FillFilter filter, final Side side)
            throws SQLException {
        final Selection selection =
                Sieve.ofFills(side, filter.instrumentId()).select(connection, accounts, filter.span());
        final FillFilter selected =
                new FillFilter(filter.account(), filter.withSubAccounts(), filter.instrumentId(), 0, selection.span());
        final History.SqlQuery<List<Fill>> rows = FillRows.of(selection.accounts(), selected);
        return selection.excerpt(
                page(connection, filter.account(), selection, rows, TimedTable.TRADES, Fill::tradeId), Fill::tradeId);
    }

    private static <T> Page<T> page(
            final Connection connection,
            final long master,
            final Selection selection,
            final History.SqlQuery<List<T>> rows,
            final TimedTable table,
            final Function<T, Long> id)
            throws SQLException {
        if (selection.accounts().isEmpty()) {
            return new Page<>(List.of(), false, null, 0);
        }
        final Stored<List<T>> stored = Stored.read(connection, master, rows);
        final Page<T> page = Page.ofWhole(stored.value(), selection.span().limit(), id::apply, null, 0);
        return stored.archived().mark(page, table, selection.span(), id);
    }
}
