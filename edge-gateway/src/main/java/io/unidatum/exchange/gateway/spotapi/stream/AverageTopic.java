package io.unidatum.exchange.gateway.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.history.TradingHistory;
import io.unidatum.exchange.gateway.market.FeedMessage;
import io.unidatum.exchange.gateway.market.Market;
import io.unidatum.exchange.gateway.spotapi.Decimals;
import io.unidatum.exchange.gateway.spotapi.Timestamp;
import io.unidatum.exchange.gateway.view.Instrument;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Streams the rolling average price whenever it changes. */
final class AverageTopic extends AskingTopic<Long> {
    private final Instrument instrument;
    private final Market market;
    private final TradingHistory history;
    private Long told;

    AverageTopic(final String name, final Instrument instrument, final Core core) {
        super(name, TICKS_A_SECOND, core.markets().loop());
        this.instrument = instrument;
        this.market = core.markets().hub().market(instrument.instrumentId());
        this.history = core.history();
    }

    @Override
    void onJoined(final Listener listener) {
        told = null;
        ask();
    }

    @Override
    CompletableFuture<Long> question() {
        return history.averagePrice(instrument);
    }

    @Override
    void onAnswer(final Long price) {
        if (!price.equals(told)) {
            told = price;
            final List<FeedMessage.Trade> last = market.latestTrades(1);
            final ObjectNode json = event("avgPrice", instrument)
                    .put("i", TradingHistory.AVERAGED_MINUTES + "m")
                    .put("w", Decimals.text(price));
            publish(json.set("T", Timestamp.of(last.isEmpty() ? 0 : last.get(0).timeNs())));
        }
    }
}
