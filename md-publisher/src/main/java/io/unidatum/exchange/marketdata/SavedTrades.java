package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.List;
import java.util.Map;

/** Trades saved in Redis, from which a restarted publisher restores its history. */
record SavedTrades(JournalPoint point, Map<String, SavedMarket> markets) {
    /**
     * One market's saved data.
     *
     * @param trades the recent trades, newest first.
     * @param minutes the summaries of the last 24 hours.
     * @param open the ticker's opening price; 0 if there is none.
     */
    record SavedMarket(List<LastTrade> trades, List<MinuteSummary> minutes, long open) {
        /**
         * Returns the last price before the saved minutes. A listed trade is preferred, because a publisher of release
         * 0.6.0 or earlier saved the first price of the window as its opening price.
         */
        long previousClose() {
            final long firstMinute =
                    minutes.stream().mapToLong(MinuteSummary::minute).min().orElse(Long.MAX_VALUE);
            return trades.stream()
                    .filter(trade -> TradeWindow.minuteOf(trade.time()) < firstMinute)
                    .mapToLong(LastTrade::price)
                    .findFirst()
                    .orElse(open);
        }
    }
}
