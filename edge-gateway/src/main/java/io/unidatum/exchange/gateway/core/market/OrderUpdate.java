package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.List;

/**
 * A message of the complete level 3 feed: an update, or a page of a snapshot.
 *
 * @param previousSequence the sequence of the message before, or {@link BookChange#SNAPSHOT} on the first page.
 * @param isPartial whether a further page of the snapshot follows.
 * @param checksum the checksum of the subscriber's book after this message.
 */
record OrderUpdate(
        long previousSequence,
        boolean isPartial,
        long sequence,
        long timeNs,
        InstrumentStatus status,
        long checksum,
        List<OrderEvent> events) {
    boolean isSnapshot() {
        return previousSequence == BookChange.SNAPSHOT;
    }

    MarketMessage toMessage(final LiveMarket market) {
        return new MarketMessage(() -> MarketJson.orderEvents(market, this), () -> MarketSbe.orderEvents(market, this));
    }
}
