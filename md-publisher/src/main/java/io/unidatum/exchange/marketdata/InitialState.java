package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.JournalPoint;

/**
 * The state from which a publisher starts.
 *
 * @param markets the markets before any journal event is applied.
 * @param saved the point up to which trades were saved, to be verified against the journal; null if none were saved.
 */
record InitialState(PublishedMarkets markets, JournalPoint startAfter, JournalPoint saved, String description) {}
