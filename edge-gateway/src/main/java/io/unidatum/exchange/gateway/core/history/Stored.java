package io.unidatum.exchange.gateway.core.history;

import java.sql.Connection;
import java.sql.SQLException;

/** The result of a query, together with the archived periods whose rows may be missing from it. */
public record Stored<T>(T value, ArchivedPeriods archived) {
    /**
     * Wraps a query so that it also returns the archived periods that affect the account. Pass account 0 for public
     * data.
     */
    public static <T> History.SqlQuery<Stored<T>> of(final long account, final History.SqlQuery<T> query) {
        return new History.SqlQuery<>() {
            @Override
            public Stored<T> run(final Connection connection) throws SQLException {
                return read(connection, account, query);
            }

            @Override
            public Stored<T> runEarly(final Connection connection) throws SQLException {
                final Stored<T> early = read(connection, account, query::runEarly);
                return early.value == null ? null : early;
            }
        };
    }

    /**
     * Runs the query and returns its result with every period that was in the archive before or after it. Both readings
     * are needed because a period can be archived or restored while the query is running.
     */
    static <T> Stored<T> read(final Connection connection, final long account, final History.SqlQuery<T> query)
            throws SQLException {
        final String before = ArchivedPeriods.ids(connection);
        final T value = query.run(connection);
        return new Stored<>(value, ArchivedPeriods.read(connection, account, before));
    }
}
