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
    /** How many pages of an account's trades are searched for an asset before its markets are read one by one. */
    private static final int SEARCHED_PAGES = 4;

    private static final int WINDOW_GROWTH = 4;

    private static final String MARKETS = """
            SELECT instrument_id FROM instruments, assets
            WHERE name = coalesce(?, name) AND asset_id IN ($assets)""";

    /** Written to force the account's index; see {@link TradeRows}. */
    private static final String OF_ACCOUNTS = """
            SELECT t.* FROM unnest(?) AS owner (id) CROSS JOIN LATERAL (
              SELECT trade_id, instrument_id, traded_at FROM booked_trades
              WHERE $role_account = ANY (ARRAY[owner.id]) AND trade_id >= ? AND trade_id < ?$time
              ORDER BY $role_account$way, trade_id$way LIMIT ?) t
            """;

    private static final String OF_MARKETS = """
            SELECT t.* FROM unnest(?) AS owner (id) CROSS JOIN unnest(?) AS market (id) CROSS JOIN LATERAL (
              SELECT trade_id, instrument_id, traded_at FROM booked_trades
              WHERE $role_account = owner.id AND instrument_id = market.id AND trade_id >= ? AND trade_id < ?$time
              ORDER BY trade_id$nullsFirst LIMIT ?) t
            """;

    private static final String OF_ANY_ACCOUNT = """
            SELECT t.* FROM unnest(?) AS market (id) CROSS JOIN LATERAL (
              SELECT trade_id, instrument_id, traded_at FROM booked_trades
              WHERE instrument_id = ANY (ARRAY[market.id]) AND $fees
                AND trade_id >= ? AND trade_id < ?$time
              ORDER BY instrument_id$way, trade_id$way LIMIT ?) t
            ORDER BY trade_id$way LIMIT ?""";

    record Trade(long id, long market, long timeNs) {
        private static Trade of(final ResultSet row) throws SQLException {
            return new Trade(
                    row.getLong("trade_id"), row.getLong("instrument_id"), OrderRows.epochNs(row, "traded_at"));
        }
    }

    /** Returns the first trades in the span's direction. Its ids are trade ids, and end with the last trade. */
    List<Trade> read(final Span span) throws SQLException {
        if (span.fromId() >= span.beforeId()) {
            return List.of();
        }
        final List<Trade> trades = new ArrayList<>(asParty(span));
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

    /**
     * Reads the trades in which an account is the maker or taker. A quote asset may have hundreds of markets, but then
     * most of an account's trades are in it, so they are tried first.
     */
    private List<Trade> asParty(final Span span) throws SQLException {
        if (asset == null) {
            return bothSides(OF_ACCOUNTS, span, count, array(accounts));
        }
        final List<Trade> first = bothSides(OF_ACCOUNTS, span, SEARCHED_PAGES * count, array(accounts));
        if (first.isEmpty()) {
            return first;
        }
        final Set<Long> markets = markets("base_asset, quote_asset");
        final List<Trade> wanted =
                first.stream().filter(trade -> markets.contains(trade.market())).toList();
        if (first.size() < SEARCHED_PAGES * count || wanted.size() >= count) {
            return wanted;
        }
        return bothSides(OF_MARKETS, span, count, array(accounts), array(markets));
    }

    /** Merges the maker's and the taker's form of a query, whose first parameters are given. */
    private List<Trade> bothSides(final String side, final Span span, final int limit, final Object... first)
            throws SQLException {
        // UNION returns a trade once if both of its sides are among the accounts.
        final String sql = side.replace("$role", "maker") + "UNION " + side.replace("$role", "taker")
                + "ORDER BY trade_id$way LIMIT ?";
        return MergedRanges.read(span, limit, Trade::id, (part, rowsPerRange) -> {
            final BoundQuery query = query(sql, part);
            for (int role = 0; role < 2; role++) {
                query.with(first)
                        .with(part.fromId(), part.beforeId())
                        .withTimes(part)
                        .with(rowsPerRange);
            }
            return query.with(limit).list(Trade::of);
        });
    }

    /**
     * Reads the trades that paid the fee account, or were paid by it. No index tells them from the others, and a market
     * without fees would be searched to its end. The search is therefore confined to a growing window of ids.
     */
    private List<Trade> withFees(final Span whole) throws SQLException {
        final Array markets = array(markets("quote_asset"));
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
                        .replace("$nullsFirst", LedgerSchema.nullsFirst(span))
                        .replace("$way", span.oldestFirst() ? "" : " DESC"));
    }

    /** Returns the markets that have the asset in one of the given columns. */
    private Set<Long> markets(final String columns) throws SQLException {
        return Set.copyOf(new BoundQuery(connection, MARKETS.replace("$assets", columns))
                .with(asset)
                .list(row -> row.getLong(1)));
    }

    private Array array(final Collection<Long> ids) throws SQLException {
        return connection.createArrayOf("bigint", ids.toArray());
    }
}
