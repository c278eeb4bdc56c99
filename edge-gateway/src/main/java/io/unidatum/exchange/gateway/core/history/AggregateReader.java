package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.Markets;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads complete aggregate trades, paging through as many trades as necessary. Thread safe. */
public final class AggregateReader {
    private final TradingHistory history;
    private final Markets markets;

    public AggregateReader(final TradingHistory history, final Markets markets) {
        this.history = history;
        this.markets = markets;
    }

    /** Returns the latest aggregates, oldest first, from the feed if it has enough and otherwise from the database. */
    public CompletableFuture<List<AggregateTrade>> latest(final InstrumentInfo instrument, final int limit) {
        return markets.query(instrument, market -> market.latestTrades(TradingHistory.MAX_ROWS))
                .thenCompose(fromFeed -> {
                    final List<AggregateTrade> found = new ArrayList<>();
                    fromFeed.forEach(trade -> add(found, trade));
                    return found.size() > limit
                            ? CompletableFuture.completedFuture(found.subList(found.size() - limit, found.size()))
                            : read(instrument, Span.newest(limit));
                });
    }

    /**
     * Returns the aggregates in a span, oldest first. An aggregate that began before the span's first id is omitted.
     */
    public CompletableFuture<List<AggregateTrade>> read(final InstrumentInfo instrument, final Span span) {
        // Read one extra row to see whether the last aggregate is complete.
        final Span page = page(span, span.fromId(), span.beforeId(), span.limit() + 1);
        if (span.fromId() == 0) {
            return read(instrument, page, span.limit(), new ArrayList<>());
        }
        return history.trades(instrument, Span.newest(1).before(span.fromId())).thenCompose(before -> {
            final List<AggregateTrade> found = new ArrayList<>();
            before.rows().forEach(trade -> found.add(AggregateTrade.of(trade)));
            final int skipped = found.size();
            return read(instrument, page, span.limit() + skipped, found)
                    .thenApply(all -> all.subList(skipped, all.size()));
        });
    }

    private CompletableFuture<List<AggregateTrade>> read(
            final InstrumentInfo instrument, final Span span, final int limit, final List<AggregateTrade> found) {
        return history.trades(instrument, span).thenCompose(page -> {
            page.rowsUnlessArchived(span).forEach(trade -> add(found, trade));
            if (found.size() <= limit && page.hasMore()) {
                final long lastId = page.rows().get(page.rows().size() - 1).tradeId();
                final Span next = span.oldestFirst()
                        ? page(span, lastId + 1, span.beforeId(), TradingHistory.MAX_ROWS)
                        : page(span, span.fromId(), lastId, TradingHistory.MAX_ROWS);
                return read(instrument, next, limit, found);
            }
            final List<AggregateTrade> wanted = new ArrayList<>(found.subList(0, Math.min(limit, found.size())));
            if (!span.oldestFirst()) {
                Collections.reverse(wanted);
            }
            return CompletableFuture.completedFuture(wanted);
        });
    }

    private static void add(final List<AggregateTrade> found, final FeedMessage.Trade trade) {
        final int last = found.size() - 1;
        final AggregateTrade joined = last < 0 ? null : found.get(last).with(trade);
        if (joined == null) {
            found.add(AggregateTrade.of(trade));
        } else {
            found.set(last, joined);
        }
    }

    private static Span page(final Span span, final long fromId, final long beforeId, final int limit) {
        return new Span(fromId, beforeId, span.fromNs(), span.beforeNs(), span.oldestFirst(), limit);
    }
}
