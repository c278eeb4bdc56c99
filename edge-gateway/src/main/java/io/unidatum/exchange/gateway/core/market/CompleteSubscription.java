package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.JsonNode;

/** A subscriber's position in a market's {@link CompleteFeed}. */
final class CompleteSubscription extends ChannelSubscription {
    /** The value of {@link #nextUpdate} until a snapshot has been started. */
    static final long NO_UPDATE = -1;

    /** The number of the next update to send, once the snapshot is complete. */
    long nextUpdate = NO_UPDATE;

    /** The number of the snapshot's pages that have yet to be sent. */
    int pagesLeft;

    /** The page that is being encoded for it; null once another snapshot has been started. */
    MarketMessage pageInProgress;

    CompleteSubscription(final MarketListener listener, final LiveMarket market, final JsonNode id) {
        super(listener, Channel.LEVEL3_COMPLETE, market, 0, id);
    }

    @Override
    void sendMissed() {
        market().completeFeed().serve(this);
    }
}
