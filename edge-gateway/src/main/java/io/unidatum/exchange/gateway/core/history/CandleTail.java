package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The most recent candles of a market, advanced by trades and by the clock. Not thread safe. */
final class CandleTail {
    private final CandleInterval interval;
    private final int limit;
    private final ArrayDeque<Candle> past = new ArrayDeque<>();
    private CandleSum running;
    private long runningNs;
    private long lastTradeId;
    private long changedFromNs = Long.MAX_VALUE;

    /**
     * Retains at most {@code limit} candles. The initial ones must be contiguous and oldest first, or empty if the
     * market has never traded.
     */
    CandleTail(final CandleInterval interval, final int limit, final List<Candle> candles) {
        this.interval = interval;
        this.limit = limit;
        for (final Candle candle : candles) {
            lastTradeId = Math.max(lastTradeId, candle.lastTradeId());
            past.addLast(candle);
        }
        if (!past.isEmpty()) {
            reopen();
        }
    }

    /** Adds a trade if it is not in the candles yet; call in the order of their ids. */
    void add(final FeedMessage.Trade trade) {
        if (trade.tradeId() <= lastTradeId) {
            return;
        }
        lastTradeId = trade.tradeId();
        if (running == null) {
            running = new CandleSum(trade.price());
            runningNs = interval.startOf(trade.timeNs());
        }
        moveTo(trade.timeNs());
        while (trade.timeNs() < runningNs && !past.isEmpty()) {
            // The clock closed this trade's candle too early. Trades arrive in order, so the later candles are empty
            // and can be dropped.
            reopen();
        }
        running.add(trade);
        changedFromNs = Math.min(changedFromNs, runningNs);
    }

    /** Closes every candle that has ended by the given time, and opens the next. */
    void moveTo(final long timeNs) {
        if (running == null) {
            return;
        }
        for (long endNs = interval.plus(runningNs, 1); timeNs >= endNs; endNs = interval.plus(runningNs, 1)) {
            final Candle closed = running.candle(runningNs, endNs);
            changedFromNs = Math.min(changedFromNs, runningNs);
            past.addLast(closed);
            if (past.size() >= limit) {
                past.removeFirst();
            }
            running = new CandleSum(closed.close());
            runningNs = endNs;
        }
    }

    /** Returns all candles, oldest first. The last one is still open. */
    List<Candle> all() {
        return since(Long.MIN_VALUE);
    }

    /** The candles that have changed since the last call, oldest first. */
    List<Candle> changes() {
        final List<Candle> changed = since(changedFromNs);
        changedFromNs = Long.MAX_VALUE;
        return changed;
    }

    /** Whether this is the current, open candle. */
    boolean isRunning(final Candle candle) {
        return candle.startNs() == runningNs;
    }

    private void reopen() {
        final Candle last = past.removeLast();
        running = new CandleSum(last.close());
        if (last.trades() > 0) {
            running.add(last);
        }
        runningNs = last.startNs();
    }

    private List<Candle> since(final long fromNs) {
        final List<Candle> candles = new ArrayList<>();
        if (running != null && runningNs >= fromNs) {
            past.stream().filter(candle -> candle.startNs() >= fromNs).forEach(candles::add);
            candles.add(running.candle(runningNs, interval.plus(runningNs, 1)));
        }
        return candles;
    }
}
