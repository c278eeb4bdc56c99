package io.unidatum.exchange.runtime.postgres;

import java.sql.SQLException;
import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Writes the queries for the trades of some accounts in one role. Trades are indexed by account, market and id, so a
 * query first finds the markets in which the accounts have traded, and then reads one index range for each. Its cost
 * grows with those markets, and not with the length of the history.
 *
 * <p>The queries need sorting to be disabled, as in {@link PagingPlannerSettings}. Their {@code NULLS FIRST} order then
 * leaves the index by account and market as the only plan. Every argument of type {@code String} is SQL that may be
 * repeated in the query, so it must not contain a {@code ?}. Not thread safe.
 */
public final class AccountTrades {
    /**
     * Skips through the index from market to market, and finds each market's head: its first trade in the range, in the
     * direction of the query. A step aims at the next market's head. If it lands outside the range instead, the
     * following step aims at the head of the market in which it landed.
     */
    private static final String MARKETS = """
            WITH RECURSIVE traded (account, market, head) AS (
              SELECT unnest($accounts)::bigint, $start, NULL::bigint
              UNION ALL
              SELECT m.account, next.* FROM traded m CROSS JOIN LATERAL (
                SELECT instrument_id, trade_id FROM trades
                WHERE $role_account = m.account AND (instrument_id, trade_id) $step$partitions
                ORDER BY instrument_id $way, trade_id $order LIMIT 1) next),
            markets AS (SELECT * FROM traded WHERE head >= $from AND head < $before$markets)
            """;

    private static final String NEXT_UP = "CASE WHEN m.head < $from THEN m.market ELSE m.market + 1 END";
    private static final String NEXT_DOWN = "CASE WHEN m.head >= $before THEN m.market ELSE m.market - 1 END";

    /** These move on to a wanted market by binary search. They are null after the last one, which ends the walk. */
    private static final String WANTED_UP = "($wanted)[width_bucket(" + NEXT_UP + " - 1, $wanted) + 1]";

    private static final String WANTED_DOWN = "($wanted)[width_bucket(" + NEXT_DOWN + ", $wanted)]";

    private static final String OF_MARKET = """
            FROM $source WHERE $role_account = m.account AND instrument_id = m.market
              AND trade_id >= %s AND trade_id < %s$partitions$condition ORDER BY trade_id $order""";

    private static final String IN_RANGE = OF_MARKET.formatted("$from", "$before");

    private static final String ALL =
            "SELECT t.* FROM markets m CROSS JOIN LATERAL (SELECT $columns " + IN_RANGE + ") t";

    /**
     * Reading a whole page from each market would be wasteful. The markets are therefore ranked by their first trade,
     * and the market in place n contributes 1/n of a page to a sample. The page cannot extend beyond the first page
     * of that sample, so the final scans stop there.
     */
    private static final String FIRST = """
            , heads AS (SELECT *, row_number() OVER (ORDER BY head $way) AS place FROM markets),
            sample AS (
              SELECT trade_id FROM heads m CROSS JOIN LATERAL (SELECT trade_id %s LIMIT ($limit) / m.place) t
              ORDER BY trade_id $way OFFSET ($limit) - 1 LIMIT 1),
            page (low, high) AS MATERIALIZED (SELECT $bounds)
            SELECT t.* FROM page p JOIN heads m ON m.head >= p.low AND m.head < p.high
              CROSS JOIN LATERAL (SELECT $columns %s LIMIT $limit) t
            ORDER BY trade_id $way LIMIT $limit""".formatted(IN_RANGE, OF_MARKET.formatted("p.low", "p.high"));

    private static final String ANY = """
            (SELECT FROM unnest($accounts) AS m (account) CROSS JOIN LATERAL (
              SELECT FROM trades WHERE $role_account = m.account$partitions
              ORDER BY instrument_id, trade_id NULLS FIRST LIMIT 1) t)""";

    private final String accounts;
    private String source = "trades";
    private String fromId = "0";
    private String beforeId = Long.toString(Long.MAX_VALUE);
    private PartitionRange partitions = PartitionRange.ALL;

    /** Null for all. */
    private String markets;

    private String condition = "";

    /** The part that an account has in a trade. */
    public enum Role {
        /** The owner of the resting order. */
        MAKER("maker"),
        /** The owner of the incoming order. */
        TAKER("taker");

        private final String prefix;

        Role(final String prefix) {
            this.prefix = prefix;
        }
    }

    /** Reads the trades in a few partitions. */
    @FunctionalInterface
    public interface WindowReader {
        /** Returns whether the caller needs further trades. */
        boolean read(PartitionRange window) throws SQLException;
    }

    private AccountTrades(final String accounts) {
        this.accounts = accounts;
    }

    /** Selects the trades of the account that an SQL expression gives. */
    public static AccountTrades of(final String account) {
        return new AccountTrades("ARRAY[" + account + "]");
    }

    /** Selects the trades of several accounts. */
    public static AccountTrades of(final Collection<Long> accounts) {
        return new AccountTrades(array(accounts));
    }

    /** Selects the trades of the accounts in an SQL array. */
    public static AccountTrades ofArray(final String accounts) {
        return new AccountTrades(accounts);
    }

    /** Reads from a view that has some of the rows of {@code trades}. */
    public AccountTrades from(final String view) {
        source = view;
        return this;
    }

    /** Keeps a half-open range of trade ids, which SQL expressions give. */
    public AccountTrades between(final String from, final String before) {
        fromId = "(" + from + ")";
        beforeId = "(" + before + ")";
        return this;
    }

    /** Keeps a half-open range of trade ids. */
    public AccountTrades between(final long from, final long before) {
        return between(Long.toString(from), Long.toString(before));
    }

    /** Reads only some partitions. Each partition adds to the cost of every market. */
    public AccountTrades in(final PartitionRange range) {
        partitions = range;
        return this;
    }

    /** Keeps the trades of some markets. */
    public AccountTrades inMarkets(final Collection<Long> ids) {
        return inMarkets(array(ids.stream().sorted().toList()));
    }

    /** Keeps the trades of the markets in an SQL array of type {@code bigint[]}, which must be sorted. */
    public AccountTrades inMarkets(final String sortedIds) {
        markets = sortedIds;
        return this;
    }

    /**
     * Adds conditions, each prefixed with AND. No index serves them, so the range of ids must already exclude nearly
     * all trades that they reject.
     */
    public AccountTrades where(final String conditions) {
        condition += conditions;
        return this;
    }

    /**
     * Returns a condition that is false if the accounts have no trade at all in the partitions. It takes far less time
     * to plan than the other queries.
     */
    public String mayExist() {
        return "(EXISTS " + filledIn(ANY, Role.MAKER, true) + " OR EXISTS " + filledIn(ANY, Role.TAKER, true) + ")";
    }

    /**
     * Offers a reader each window of a search in which the accounts have traded, until the reader has enough. A single
     * query of all partitions would cost the number of markets times the number of partitions.
     */
    public void eachWindow(final PartitionSearch search, final boolean oldestFirst, final WindowReader reader)
            throws SQLException {
        for (final PartitionRange window : search.windows(oldestFirst)) {
            if (search.holds(new AccountTrades(accounts).in(window).mayExist()) && !reader.read(window)) {
                return;
            }
        }
    }

    /** Returns a query in parentheses for all the trades, in no order. The columns may contain {@code $role}. */
    public String all(final Role role, final String columns) {
        return query(ALL.replace("$columns", columns), role, true);
    }

    /**
     * Returns a query in parentheses for the first trades in the order of their ids.
     *
     * @param columns the select list, which must include {@code trade_id} and may contain {@code $role}.
     * @param limit the number of trades, which must be positive.
     */
    public String first(final Role role, final String columns, final boolean oldestFirst, final String limit) {
        final String bounds = oldestFirst
                ? "$from, coalesce((TABLE sample) + 1, $before)"
                : "coalesce((TABLE sample), $from), $before";
        return query(
                FIRST.replace("$bounds", bounds).replace("$columns", columns).replace("$limit", limit),
                role,
                oldestFirst);
    }

    private String query(final String select, final Role role, final boolean oldestFirst) {
        return filledIn("(" + MARKETS + select + ")", role, oldestFirst);
    }

    private String filledIn(final String template, final Role role, final boolean oldestFirst) {
        return template.replace("$step", step(oldestFirst))
                .replace("$start", oldestFirst ? "-1::bigint" : Long.toString(Long.MAX_VALUE))
                .replace("$way", oldestFirst ? "ASC" : "DESC")
                .replace("$order", oldestFirst ? "NULLS FIRST" : "DESC NULLS LAST")
                .replace("$accounts", accounts)
                .replace("$source", source)
                .replace("$from", fromId)
                .replace("$before", beforeId)
                .replace("$partitions", partitions.condition("traded_at"))
                .replace("$markets", markets == null ? "" : " AND market = ANY (" + markets + ")")
                .replace("$condition", condition)
                .replace("$role", role.prefix);
    }

    private String step(final boolean oldestFirst) {
        final String market = markets == null
                ? (oldestFirst ? NEXT_UP : NEXT_DOWN)
                : (oldestFirst ? WANTED_UP : WANTED_DOWN).replace("$wanted", markets);
        return oldestFirst ? ">= (" + market + ", $from)" : "< (" + market + ", $before)";
    }

    private static String array(final Collection<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(",", "'{", "}'::bigint[]"));
    }
}
