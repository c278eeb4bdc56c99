package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.List;
import java.util.Map;

/** The trades that Redis keeps over the publisher's restart. */
record SavedTrades(JournalPoint point, Map<String, KeptMarket> markets) {
    /** Trades of one market, newest first, and the minutes of its rolling 24 hours. */
    record KeptMarket(List<LastTrade> trades, List<MinuteSummary> minutes) {}
}
