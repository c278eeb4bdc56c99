package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * A query on immutable rows that are appended in id order. A full oldest-first page is final even while the ledger
 * lags, because new rows can only follow it.
 */
record GrowingRows<T>(Span span, int spare, History.Question<List<T>> rows) implements History.Question<List<T>> {
    @Override
    public List<T> ask(final Connection connection) throws SQLException {
        return rows.ask(connection);
    }

    @Override
    public List<T> askEarly(final Connection connection) throws SQLException {
        final List<T> written = span.oldestFirst() ? ask(connection) : List.of();
        return written.size() < span.limit() + spare ? null : written;
    }
}
