package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.List;
import java.util.Map;

/** Trades saved in Redis, from which a restarted publisher restores its history. */
record SavedTrades(JournalPoint point, Map<String, SavedMarket> markets) {
    /** One market's recent trades, newest first, and its per-minute summaries for the last 24 hours. */
    record SavedMarket(List<LastTrade> trades, List<MinuteSummary> minutes) {}
}
