package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.PartitionRange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The part of a page's span that lies in a few partitions. A page reads one window after another until it is full, so
 * that it costs nothing for the partitions beyond it.
 *
 * @param span the page's span, with its times confined to the partitions.
 */
record Window(Span span, PartitionRange partitions) {
    /** Reads the first rows of a window, in the order of the page. */
    interface Reader<T> {
        List<T> read(Window window) throws SQLException;
    }

    static Window of(final Span span, final PartitionRange partitions) {
        return new Window(
                span.during(
                        Math.max(span.fromNs(), partitions.fromNs()), Math.min(span.beforeNs(), partitions.beforeNs())),
                partitions);
    }

    /** Reads windows in turn, and returns their first {@code count} rows. */
    static <T> List<T> readPage(final List<Window> windows, final int count, final Reader<T> reader)
            throws SQLException {
        final List<T> rows = new ArrayList<>();
        for (final Window window : windows) {
            rows.addAll(reader.read(window));
            if (rows.size() >= count) {
                return rows.subList(0, count);
            }
        }
        return rows;
    }

    /**
     * Returns the conditions on a time column for a query with a {@linkplain BoundQuery#listByKeptPlan kept plan}.
     * Their parameters are the times of a span within the partitions.
     */
    String condition(final String column, final Span times) {
        return partitions.condition(column) + TimeBounds.condition(column, times);
    }

    /** Selects the accounts' trades in this window, whose ids must be trade ids. */
    AccountTrades tradesOf(final Collection<Long> accounts) {
        return confine(AccountTrades.of(accounts).between(span.fromId(), span.beforeId()));
    }

    /** Keeps the trades at this window's times. */
    AccountTrades confine(final AccountTrades trades) {
        final boolean isWhole = span.fromNs() == partitions.fromNs() && span.beforeNs() == partitions.beforeNs();
        return trades.in(partitions).where(isWhole ? "" : TimeBounds.literalCondition("traded_at", span));
    }
}
