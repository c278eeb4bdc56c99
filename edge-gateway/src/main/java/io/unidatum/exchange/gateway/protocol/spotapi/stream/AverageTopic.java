package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Streams the rolling average price whenever it changes, from the market's first trade on. */
final class AverageTopic extends PollingTopic<Long> {
    private final InstrumentInfo instrument;
    private final LiveMarket market;
    private final TradingHistory history;
    private Long lastPublished;

    AverageTopic(final String name, final InstrumentInfo instrument, final Core core) {
        super(name, TICKS_PER_SECOND, core.markets().loop());
        this.instrument = instrument;
        this.market = core.markets().hub().market(instrument.instrumentId());
        this.history = core.history();
    }

    @Override
    void onJoined(final Listener listener) {
        lastPublished = null;
        poll();
    }

    @Override
    CompletableFuture<Long> fetch() {
        return history.averagePrice(instrument);
    }

    @Override
    void onResult(final Long price) {
        if (price != 0 && !price.equals(lastPublished)) {
            lastPublished = price;
            final List<FeedMessage.Trade> last = market.latestTrades(1);
            final ObjectNode json = event("avgPrice", instrument)
                    .put("i", TradingHistory.AVERAGED_MINUTES + "m")
                    .put("w", Decimals.text(price));
            publish(json.set("T", Timestamp.of(last.isEmpty() ? 0 : last.get(0).timeNs())));
        }
    }
}
