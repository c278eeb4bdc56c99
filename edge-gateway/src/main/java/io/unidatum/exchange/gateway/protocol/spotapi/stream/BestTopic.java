package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.SpotMarketJson;

/** Streams the best bid and ask whenever a price or quantity changes. */
final class BestTopic extends LiveTopic {
    private final LiveMarket market;
    private ObjectNode lastPublished;

    BestTopic(final String name, final InstrumentInfo instrument, final LiveMarket market) {
        super(name, instrument);
        this.market = market;
    }

    @Override
    void onJoined(final Listener listener) {
        if (market.book().isKnown()) {
            lastPublished = best();
            publishTo(listener, withSequence(lastPublished));
        }
    }

    @Override
    void onBatchEnd() {
        final ObjectNode now = best();
        if (market.book().isKnown() && !now.equals(lastPublished)) {
            lastPublished = now;
            publish(withSequence(now));
        }
    }

    private ObjectNode best() {
        final ObjectNode json = Json.object().put("s", instrument().compactSymbol());
        SpotMarketJson.putBest(json, market.book().bids().top(1), "b", "B");
        SpotMarketJson.putBest(json, market.book().asks().top(1), "a", "A");
        return json;
    }

    private ObjectNode withSequence(final ObjectNode best) {
        final ObjectNode json = Json.object().put("u", market.book().sequence());
        json.setAll(best);
        return json;
    }
}
