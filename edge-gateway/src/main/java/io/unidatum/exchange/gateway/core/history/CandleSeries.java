package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the candles of a window: merges stored candles, adds newer trades, then fills the gaps. */
final class CandleSeries {
    private final CandleWindow window;
    private final Map<Long, CandleSum> sums = new HashMap<>();
    private long lastTradeId;

    CandleSeries(final CandleWindow window) {
        this.window = window;
    }

    /** Adds a candle of the same or a shorter interval. Candles must be added in time order. */
    void add(final Candle part) {
        sum(part.startNs(), part.open()).add(part);
        lastTradeId = Math.max(lastTradeId, part.lastTradeId());
    }

    /** Adds the trades that the candles do not include yet. */
    void add(final List<FeedMessage.Trade> trades) {
        for (final FeedMessage.Trade trade : trades) {
            if (trade.tradeId() > lastTradeId && window.contains(trade.timeNs())) {
                sum(trade.timeNs(), trade.price()).add(trade);
                lastTradeId = trade.tradeId();
            }
        }
    }

    /**
     * Returns the candles, with flat ones for intervals without trades.
     *
     * @param closeBefore the last price before the window, or 0 to start at the market's first trade.
     * @return oldest first.
     */
    List<Candle> toList(final long closeBefore) {
        final List<Candle> candles = new ArrayList<>();
        long close = closeBefore;
        long startNs = window.firstNs();
        while (startNs <= window.lastNs()) {
            final long endNs = window.interval().plus(startNs, 1);
            final CandleSum sum = sums.get(startNs);
            if (sum != null) {
                candles.add(sum.candle(startNs, endNs));
            } else if (close != 0) {
                candles.add(Candle.flat(startNs, endNs, close));
            }
            close = candles.isEmpty() ? 0 : candles.get(candles.size() - 1).close();
            startNs = endNs;
        }
        return candles;
    }

    private CandleSum sum(final long timeNs, final long open) {
        return sums.computeIfAbsent(window.interval().startOf(timeNs), start -> new CandleSum(open));
    }
}
