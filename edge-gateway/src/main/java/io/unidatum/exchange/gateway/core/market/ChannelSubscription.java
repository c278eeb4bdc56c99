package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.JsonNode;

/** A subscription to one channel of one market. */
class ChannelSubscription extends Subscription {
    private final Channel channel;
    private final LiveMarket market;
    private final int depth;
    private final JsonNode id;

    ChannelSubscription(
            final MarketListener listener,
            final Channel channel,
            final LiveMarket market,
            final int depth,
            final JsonNode id) {
        super(listener);
        this.channel = channel;
        this.market = market;
        this.depth = depth;
        this.id = id;
    }

    Channel channel() {
        return channel;
    }

    /** The number of levels on each side, for a book. */
    int depth() {
        return depth;
    }

    /** Returns the client's request id, or null. */
    JsonNode id() {
        return id;
    }

    LiveMarket market() {
        return market;
    }

    @Override
    protected MarketMessage snapshot() {
        return market.snapshot(this);
    }

    @Override
    protected MarketMessage confirmation() {
        return new MarketMessage(() -> MarketJson.subscribed(this), () -> MarketSbe.subscribed(this));
    }

    @Override
    public void end() {
        market.remove(this);
    }
}
