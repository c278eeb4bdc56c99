package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/**
 * Reads the first trades of some accounts in a window, whose ids must be trade ids. The accounts, markets and ids are
 * parameters, so that all customers' pages share the plans of a window.
 *
 * @param markets null for all.
 */
record WindowTrades(Connection connection, Window window, Collection<Long> accounts, Collection<Long> markets) {
    private static final String GIVEN =
            " FROM (SELECT ?::bigint[], ?::bigint[], ?::bigint, ?::bigint) given (accounts, markets, low, high)";

    /**
     * Returns the first {@code count} trades in which an account is the maker, and as many in which one is the taker,
     * unsorted. See {@link AccountTrades#first} for the columns.
     */
    <T> List<T> first(final String source, final String columns, final int count, final Sql.Row<T> reader)
            throws SQLException {
        final AccountTrades trades = window.confine(AccountTrades.ofArray("given.accounts"))
                .between("given.low", "given.high")
                .from(source);
        if (markets != null) {
            trades.inMarkets("given.markets");
        }
        // Most accounts have not traded in most windows.
        if (!read("SELECT " + trades.mayExist() + GIVEN, row -> row.getBoolean(1))
                .get(0)) {
            return List.of();
        }

        final boolean oldestFirst = window.span().oldestFirst();
        final String limit = Integer.toString(count);
        final String sides = trades.first(Role.MAKER, columns, oldestFirst, limit) + " UNION ALL "
                + trades.first(Role.TAKER, columns, oldestFirst, limit);
        return read("SELECT sides.*" + GIVEN + " CROSS JOIN LATERAL (" + sides + ") sides", reader);
    }

    private <T> List<T> read(final String sql, final Sql.Row<T> reader) throws SQLException {
        final Object[] sortedMarkets =
                markets == null ? new Long[0] : markets.stream().sorted().toArray();
        return new BoundQuery(connection, sql)
                .with(connection.createArrayOf("bigint", accounts.toArray()))
                .with(connection.createArrayOf("bigint", sortedMarkets))
                .with(window.span().fromId(), window.span().beforeId())
                .listByKeptPlan(reader);
    }
}
