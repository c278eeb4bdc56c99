package io.unidatum.exchange.gateway.core.history;

import java.sql.Connection;
import java.sql.SQLException;

/** The result of a query, and the periods that were archived while it ran. */
public record Stored<T>(T value, ArchivedPeriods archived) {
    /** Extends a query of an account's rows, or of public ones for account 0. */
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

    /** Reads the periods twice, since a restore may finish or rows may be removed during the query. */
    static <T> Stored<T> read(final Connection connection, final long account, final History.SqlQuery<T> query)
            throws SQLException {
        final ArchivedPeriods before = ArchivedPeriods.read(connection, account);
        final T value = query.run(connection);
        return new Stored<>(value, before.and(ArchivedPeriods.read(connection, account)));
    }
}
