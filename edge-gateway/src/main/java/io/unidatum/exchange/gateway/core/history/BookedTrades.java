package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Selects the trades from which a page of ledger entries derives. No index orders the entries of {@code trade_entries},
 * so the trades are paged instead. Each gives the accounts at least one entry.
 *
 * @param asset the name of the entries' asset, or null for all.
 * @param count the number of trades wanted.
 */
record BookedTrades(Connection connection, List<Long> accounts, String asset, int count) {
    private static final int WINDOW_GROWTH = 4;

    private static final String MARKETS = """
            SELECT instrument_id FROM instruments, assets
            WHERE name = coalesce(?, name) AND asset_id IN ($assets)""";

    private static final String COLUMNS = "trade_id, traded_at";

    private static final String OF_ANY_ACCOUNT = """
            SELECT t.* FROM unnest(?) AS market (id) CROSS JOIN LATERAL (
              SELECT trade_id, traded_at FROM booked_trades
              WHERE instrument_id = ANY (ARRAY[market.id]) AND $fees
                AND trade_id >= ? AND trade_id < ?$time
              ORDER BY instrument_id$way, trade_id$way LIMIT ?) t
            ORDER BY trade_id$way LIMIT ?""";

    record Trade(long id, long timeNs) {
        private static Trade of(final ResultSet row) throws SQLException {
            return new Trade(row.getLong("trade_id"), OrderRows.epochNs(row, "traded_at"));
        }
    }

    /** Returns the first trades of a window. Its ids are trade ids, and end with the last trade. */
    List<Trade> read(final Window window) throws SQLException {
        final Span span = window.span();
        if (span.fromId() >= span.beforeId()) {
            return List.of();
        }
        final List<Trade> trades = new ArrayList<>(asParty(window));
        if (accounts.contains(ReservedAccounts.FEES)) {
            trades.addAll(withFees(span));
        }
        final Comparator<Trade> byId = Comparator.comparingLong(Trade::id);
        return trades.stream()
                .distinct()
                .sorted(span.oldestFirst() ? byId : byId.reversed())
                .limit(count)
                .toList();
    }

    /** Reads the first trades in which an account is the maker, and the first in which one is the taker. */
    private List<Trade> asParty(final Window window) throws SQLException {
        final Set<Long> markets = asset == null ? null : marketsOf(connection, asset);
        return new WindowTrades(connection, window, accounts, markets)
                .first("booked_trades", COLUMNS, count, Trade::of);
    }

    /**
     * Reads the trades that paid the fee account, or were paid by it. No index tells them from the others, and a market
     * without fees would be searched to its end. The search is therefore confined to a growing window of ids.
     */
    private List<Trade> withFees(final Span whole) throws SQLException {
        final Array markets = array(markets(connection, asset, "quote_asset"));
        final List<Trade> nearest = inMarkets(markets, "true", whole, 1);
        if (nearest.isEmpty()) {
            return nearest;
        }
        final long firstId = nearest.get(0).id();
        final Span span = whole.oldestFirst() ? whole.startingAt(firstId) : whole.before(firstId + 1);
        for (long width = count; ; width *= WINDOW_GROWTH) {
            final boolean isWhole = width >= span.beforeId() - span.fromId();
            final long lastId = span.oldestFirst() ? firstId + width - 1 : firstId - width + 1;
            final Span window = isWhole ? span : MergedRanges.endingAt(span, lastId);
            final List<Trade> found = inMarkets(markets, "(maker_fee <> 0 OR taker_fee <> 0)", window, count);
            if (isWhole || found.size() == count) {
                return found;
            }
        }
    }

    private List<Trade> inMarkets(final Array markets, final String fees, final Span span, final int limit)
            throws SQLException {
        return query(OF_ANY_ACCOUNT.replace("$fees", fees), span)
                .with(markets, span.fromId(), span.beforeId())
                .withTimes(span)
                .with(limit, limit)
                .list(Trade::of);
    }

    private BoundQuery query(final String sql, final Span span) {
        return new BoundQuery(
                connection,
                sql.replace("$time", TimeBounds.condition("traded_at", span))
                        .replace("$way", span.oldestFirst() ? "" : " DESC"));
    }

    /** Returns the markets in which an asset is the base or the quote. */
    static Set<Long> marketsOf(final Connection connection, final String asset) throws SQLException {
        return markets(connection, asset, "base_asset, quote_asset");
    }

    /** Returns the markets that have the asset in one of the given columns. */
    private static Set<Long> markets(final Connection connection, final String asset, final String columns)
            throws SQLException {
        return Set.copyOf(new BoundQuery(connection, MARKETS.replace("$assets", columns))
                .with(asset)
                .list(row -> row.getLong(1)));
    }

    private Array array(final Collection<Long> ids) throws SQLException {
        return connection.createArrayOf("bigint", ids.toArray());
    }
}
