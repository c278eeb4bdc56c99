package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.core.market.MarketListener;
import io.unidatum.exchange.gateway.core.market.MarketMessage;
import io.unidatum.exchange.gateway.core.market.Subscription;

/** A subscription to a market's candles of one interval. */
final class CandleSubscription extends Subscription {
    private final CandleStreams streams;
    private final CandleStream stream;
    private final JsonNode id;

    CandleSubscription(
            final MarketListener listener, final CandleStreams streams, final CandleStream stream, final JsonNode id) {
        super(listener);
        this.streams = streams;
        this.stream = stream;
        this.id = id;
    }

    @Override
    protected MarketMessage snapshot() {
        return stream.isKnown() ? MarketMessage.of(stream.snapshot()) : null;
    }

    @Override
    protected MarketMessage confirmation() {
        return MarketMessage.of(stream.subscribed(id));
    }

    @Override
    public void end() {
        streams.end(this, stream);
    }
}
