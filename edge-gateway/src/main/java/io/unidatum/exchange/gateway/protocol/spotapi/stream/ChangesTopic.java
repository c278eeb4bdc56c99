package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.core.market.BestLevels;
import io.unidatum.exchange.gateway.core.market.DepthChanges;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import java.util.Map;

/** Periodically streams the changed levels of the full book. */
final class ChangesTopic extends Topic {
    private final InstrumentInfo instrument;
    private final LiveMarket market;
    private final int ticks;
    private final DepthChanges changes;

    ChangesTopic(final String name, final InstrumentInfo instrument, final LiveMarket market, final int ticks) {
        super(name);
        this.instrument = instrument;
        this.market = market;
        this.ticks = ticks;
        this.changes = market.book().collect();
    }

    /**
     * Sends an initial no-op update. Clients fetch the snapshot only after their first update, which could take long in
     * a quiet market.
     */
    @Override
    void onJoined(final Listener listener) {
        if (market.book().isKnown()) {
            final ObjectNode json = event("depthUpdate", instrument)
                    .put("U", changes.firstSequence() - 1)
                    .put("u", changes.firstSequence() - 1);
            repeatLevel(json.putArray("b"), json.putArray("a"));
            publishTo(listener, json);
        }
    }

    /**
     * Publishes whenever the sequence advances, even without level changes, because clients compare it with the REST
     * snapshot's.
     */
    @Override
    void onTick(final long tick) {
        if (tick % ticks == 0 && market.book().isKnown() && market.book().sequence() >= changes.firstSequence()) {
            final ObjectNode json = event("depthUpdate", instrument)
                    .put("U", changes.firstSequence())
                    .put("u", market.book().sequence());
            levels(json.putArray("b"), changes.bids());
            levels(json.putArray("a"), changes.asks());
            if (changes.bids().isEmpty() && changes.asks().isEmpty()) {
                repeatLevel(json.withArray("b"), json.withArray("a"));
            }
            changes.restart(market.book().sequence() + 1);
            publish(json);
        }
    }

    @Override
    void close() {
        market.book().forget(changes);
    }

    /** Repeats one unchanged level, because some clients treat an empty update as an error. */
    private void repeatLevel(final ArrayNode bids, final ArrayNode asks) {
        if (!repeatLevel(bids, market.book().bids(), changes.bids())) {
            repeatLevel(asks, market.book().asks(), changes.asks());
        }
    }

    private static boolean repeatLevel(final ArrayNode list, final BestLevels side, final Map<Long, Long> changed) {
        final FeedMessage.Levels best = side.top(changed.size() + 1);
        for (int i = 0; i < best.prices().length; i++) {
            if (!changed.containsKey(best.prices()[i])) {
                levels(list, Map.of(best.prices()[i], best.quantities()[i]));
                return true;
            }
        }
        return false;
    }

    private static void levels(final ArrayNode list, final Map<Long, Long> side) {
        side.forEach(
                (price, quantity) -> list.addArray().add(Decimals.text(price)).add(Decimals.text(quantity)));
    }
}
