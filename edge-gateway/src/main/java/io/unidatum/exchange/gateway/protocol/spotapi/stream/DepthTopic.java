package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.protocol.spotapi.SpotMarketJson;

/** Periodically streams the top levels of a book, if its sequence has advanced. */
final class DepthTopic extends Topic {
    private static final long NOTHING = -1;

    private final LiveMarket market;
    private final int depth;
    private final int ticks;
    private long publishedSequence = NOTHING;

    DepthTopic(final String name, final LiveMarket market, final int depth, final int ticks) {
        super(name);
        this.market = market;
        this.depth = depth;
        this.ticks = ticks;
    }

    @Override
    void onJoined(final Listener listener) {
        if (market.book().isKnown()) {
            publishTo(listener, SpotMarketJson.depth(market, depth));
        }
    }

    @Override
    void onTick(final long tick) {
        if (tick % ticks == 0 && market.book().isKnown() && market.book().sequence() != publishedSequence) {
            publishedSequence = market.book().sequence();
            publish(SpotMarketJson.depth(market, depth));
        }
    }
}
