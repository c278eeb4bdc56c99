package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A query on immutable rows that are appended in id order. A full oldest-first page is final even while the ledger
 * lags, because new rows can only follow it.
 */
record AppendOnlyQuery<T>(Span span, int spare, History.SqlQuery<List<T>> rows) implements History.SqlQuery<List<T>> {
    @Override
    public List<T> run(final Connection connection) throws SQLException {
        return rows.run(connection);
    }

    @Override
    public List<T> runEarly(final Connection connection) throws SQLException {
        final List<T> written = span.oldestFirst() ? run(connection) : List.of();
        return written.size() < span.limit() + spare ? null : written;
    }
}
