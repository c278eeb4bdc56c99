package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sums the ledger entries that the compact layout derives from trades, in the caller's snapshot. An account's trades
 * are read once for all its assets. Not thread safe.
 */
final class TradeSums {
    private static final int STATEMENTS_PER_STEP = 4;

    /**
     * Selects the trades of a row of {@link #RANGES}. All partitions are searched, so that a trade in a wrong one is
     * noticed. The upper bound must not overflow for a range without an end.
     */
    private static final AccountTrades OF_RANGE =
            AccountTrades.of("k.account").between("k.after + 1", "least(k.until, " + (Long.MAX_VALUE - 1) + ") + 1");

    private static final String SIDE_COLUMNS = "trade_id, sequence, instrument_id, quantity, notional, %s, $role_fee";

    private static final String AS_FEE_ACCOUNT = "FROM trades WHERE k.account = " + ReservedAccounts.FEES
            + " AND trade_id > k.after AND trade_id <= k.until ORDER BY trade_id";
    private static final String RANGES =
            "unnest(?::bigint[], ?::bigint[], ?::bigint[]) WITH ORDINALITY AS k (account, after, until, place)";

    /** Ends each range at the earliest trade at which a role reaches the limit, or else at its last trade. */
    private static final String SLICES = """
            SELECT k.place, min(last) FILTER (WHERE count = share), max(last), sum(count)
            FROM (SELECT ?::bigint AS share) size, %s CROSS JOIN LATERAL (
              SELECT count(*), max(trade_id) AS last FROM %s maker
              UNION ALL SELECT count(*), max(trade_id) FROM %s taker
              UNION ALL SELECT count(*), max(trade_id) FROM (SELECT trade_id %s LIMIT share) fees) roles
            WHERE count > 0 GROUP BY k.place""".formatted(
                    RANGES,
                    OF_RANGE.first(Role.MAKER, "trade_id", true, "share"),
                    OF_RANGE.first(Role.TAKER, "trade_id", true, "share"),
                    AS_FEE_ACCOUNT);

    /** Sums by market, and then by asset. The fee account counts as a third side, which only receives both fees. */
    private static final String SUMS = """
            SELECT place, leg.asset_id, sum(leg.amount), min(first_trade) FROM (
              SELECT k.place, instrument_id, min(trade_id) AS first_trade, sum(sign * quantity) AS bought,
                sum(sign * notional) + sum(fee) AS paid
              FROM %s CROSS JOIN LATERAL (
                %s
                UNION ALL
                %s
                UNION ALL
                (SELECT trade_id, sequence, instrument_id, quantity, notional, 0, -maker_fee - taker_fee %s) OFFSET 0
              ) sides (trade_id, sequence, instrument_id, quantity, notional, sign, fee)
              WHERE sequence > (?::bigint[])[k.place] GROUP BY k.place, instrument_id) markets
            JOIN instruments i USING (instrument_id),
              LATERAL (VALUES (i.base_asset, bought), (i.quote_asset, -paid)) AS leg (asset_id, amount)
            GROUP BY place, leg.asset_id""".formatted(
                    RANGES,
                    OF_RANGE.all(Role.MAKER, SIDE_COLUMNS.formatted("2 * taker_side - 3")),
                    OF_RANGE.all(Role.TAKER, SIDE_COLUMNS.formatted("3 - 2 * taker_side")),
                    AS_FEE_ACCOUNT);

    /** Finds each key's next trade in a market of its asset. NULLS FIRST selects the indexes by account and market. */
    private static final String NEXT_OF_ASSET = """
            SELECT k.account, k.asset, min(t.trade_id)
            FROM unnest(?::bigint[], ?::integer[], ?::bigint[]) AS k (account, asset, after)
              JOIN instruments i ON k.asset IN (i.base_asset, i.quote_asset) CROSS JOIN LATERAL (
                (SELECT trade_id FROM trades WHERE maker_account = k.account AND instrument_id = i.instrument_id
                  AND trade_id > k.after ORDER BY trade_id NULLS FIRST LIMIT 1)
                UNION ALL (SELECT trade_id FROM trades WHERE taker_account = k.account
                  AND instrument_id = i.instrument_id AND trade_id > k.after ORDER BY trade_id NULLS FIRST LIMIT 1)
                UNION ALL (SELECT trade_id FROM trades WHERE k.account = %d AND instrument_id = i.instrument_id
                  AND trade_id > k.after ORDER BY trade_id LIMIT 1)) t
            GROUP BY k.account, k.asset""".formatted(ReservedAccounts.FEES);

    private final Connection connection;
    /** The first trade whose entries are derived, or 0 before the switch to the compact layout. */
    private final long firstTrade;

    /** A range of an account's trades. {@code after} is exclusive, and {@code until} inclusive. */
    private record Range(long account, long after, long until) {}

    /** The sums of a range's entries by asset, and its first trade. */
    record Totals(Map<Integer, BigDecimal> byAsset, long firstTrade) {
        static final Totals NONE = new Totals(Map.of(), Long.MAX_VALUE);

        BigDecimal of(final int asset) {
            return byAsset.getOrDefault(asset, BigDecimal.ZERO);
        }

        private Totals with(final Totals other) {
            final Map<Integer, BigDecimal> both = new HashMap<>(byAsset);
            both.putAll(other.byAsset);
            return new Totals(both, Math.min(firstTrade, other.firstTrade));
        }
    }

    TradeSums(final Connection connection) throws SQLException {
        this.connection = connection;
        firstTrade = Sql.number(connection, "SELECT first_trade_id FROM ledger_layout");
    }

    /**
     * Adds trades to the incomplete sums, until none is left or a few times {@code maxRows} have been read.
     *
     * @param sums the sums, which are replaced in place.
     * @return whether the incomplete sums now include all trades.
     */
    boolean advance(final List<PartialSum> sums, final int maxRows) throws SQLException {
        skipOtherMarkets(sums);
        Set<Range> open =
                sums.stream().filter(sum -> !sum.isComplete()).map(this::unread).collect(Collectors.toSet());
        long read = 0;
        while (!open.isEmpty() && read < (long) STATEMENTS_PER_STEP * maxRows) {
            final Set<Range> rest = new HashSet<>();
            read += addSlices(sums, List.copyOf(open), maxRows, rest);
            open = rest;
        }
        return open.isEmpty();
    }

    /** Sums each account's entries after the sequence that the map gives for it. */
    Map<Long, Totals> after(final Map<Long, Long> sequenceByAccount) throws SQLException {
        final Map<Long, Totals> byAccount = new HashMap<>();
        if (firstTrade == 0 || sequenceByAccount.isEmpty()) {
            return byAccount;
        }
        final long earliest =
                sequenceByAccount.values().stream().min(Long::compare).orElseThrow();
        final long after = Math.max(firstTrade - 1, Sql.number(connection, "SELECT last_trade_until(?)", earliest));
        final List<Range> ranges = sequenceByAccount.keySet().stream()
                .map(account -> new Range(account, after, Long.MAX_VALUE))
                .toList();
        final long[] sequences = ranges.stream()
                .mapToLong(range -> sequenceByAccount.get(range.account()))
                .toArray();
        totals(ranges, sequences).forEach((range, totals) -> byAccount.put(range.account(), totals));
        return byAccount;
    }

    private Range unread(final PartialSum sum) {
        return new Range(sum.owner(), Math.max(firstTrade - 1, sum.lastTrade()), Long.MAX_VALUE);
    }

    /**
     * Moves each sum that is behind its account's others up to its next trade. Otherwise, an account's first balance in
     * an asset would have all the account's earlier trades read again.
     */
    private void skipOtherMarkets(final List<PartialSum> sums) throws SQLException {
        final Map<Long, Long> furthest = new HashMap<>();
        sums.forEach(sum -> furthest.merge(sum.owner(), unread(sum).after(), Math::max));
        final List<PartialSum> behind = sums.stream()
                .filter(sum -> !sum.isComplete() && unread(sum).after() < furthest.get(sum.owner()))
                .toList();
        if (behind.isEmpty()) {
            return;
        }
        final Map<BalanceKey, Long> lastTrades = new HashMap<>();
        behind.forEach(sum -> lastTrades.put(BalanceKey.of(sum), furthest.get(sum.owner())));
        inIndexOrder(
                NEXT_OF_ASSET,
                row -> lastTrades.merge(new BalanceKey(row.getLong(1), row.getInt(2)), row.getLong(3) - 1, Math::min),
                behind.stream().mapToLong(PartialSum::owner).toArray(),
                behind.stream().mapToInt(PartialSum::group).toArray(),
                behind.stream().mapToLong(sum -> unread(sum).after()).toArray());
        sums.replaceAll(
                sum -> sum.withTrades(lastTrades.getOrDefault(BalanceKey.of(sum), sum.lastTrade()), BigDecimal.ZERO));
    }

    /** Adds a slice of each range, collects the unread rests, and returns the number of trades that were read. */
    private long addSlices(
            final List<PartialSum> sums, final List<Range> open, final int maxRows, final Set<Range> rest)
            throws SQLException {
        final Map<Range, Range> slices = new HashMap<>();
        final List<Long> counts = new ArrayList<>();
        inIndexOrder(
                SLICES,
                row -> {
                    final Range range = open.get(row.getInt(1) - 1);
                    final boolean hasMore = row.getObject(2) != null;
                    final long until = row.getLong(hasMore ? 2 : 3);
                    slices.put(range, new Range(range.account(), range.after(), until));
                    counts.add(row.getLong(4));
                    if (hasMore) {
                        rest.add(new Range(range.account(), until, Long.MAX_VALUE));
                    }
                },
                Math.max(1, maxRows / open.size()),
                accounts(open),
                afters(open),
                untils(open));
        final Map<Range, Totals> totals = totals(List.copyOf(slices.values()), new long[slices.size()]);
        sums.replaceAll(sum -> {
            final Range slice = sum.isComplete() ? null : slices.get(unread(sum));
            return slice == null
                    ? sum
                    : sum.withTrades(
                            slice.until(),
                            totals.getOrDefault(slice, Totals.NONE).of(sum.group()));
        });
        return counts.stream().mapToLong(Long::longValue).sum();
    }

    /** Sums the entries of each range that come after the sequence at the same index. */
    private Map<Range, Totals> totals(final List<Range> ranges, final long[] sequences) throws SQLException {
        final Map<Range, Totals> totals = new HashMap<>();
        if (!ranges.isEmpty()) {
            inIndexOrder(
                    SUMS,
                    row -> totals.merge(
                            ranges.get(row.getInt(1) - 1),
                            new Totals(Map.of(row.getInt(2), row.getBigDecimal(3)), row.getLong(4)),
                            Totals::with),
                    accounts(ranges),
                    afters(ranges),
                    untils(ranges),
                    sequences);
        }
        return totals;
    }

    /** JIT is off because disabled plan types inflate the estimated cost, which would trigger compilation. */
    private void inIndexOrder(final String query, final Sql.RowConsumer handler, final Object... values)
            throws SQLException {
        Sql.execute(
                connection,
                "SET LOCAL enable_sort = off; SET LOCAL enable_incremental_sort = off; SET LOCAL jit = off");
        Sql.each(connection, query, handler, values);
        Sql.execute(connection, "SET LOCAL enable_sort = on; SET LOCAL enable_incremental_sort = on");
    }

    private static long[] accounts(final Collection<Range> ranges) {
        return ranges.stream().mapToLong(Range::account).toArray();
    }

    private static long[] afters(final Collection<Range> ranges) {
        return ranges.stream().mapToLong(Range::after).toArray();
    }

    private static long[] untils(final Collection<Range> ranges) {
        return ranges.stream().mapToLong(Range::until).toArray();
    }
}
