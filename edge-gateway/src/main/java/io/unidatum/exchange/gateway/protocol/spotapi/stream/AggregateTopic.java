package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import io.unidatum.exchange.gateway.core.history.AggregateTrade;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.TradeJson;

/**
 * Streams aggregate trades. The feed sends all trades of an order before its book update, which therefore completes the
 * aggregate.
 */
final class AggregateTopic extends LiveTopic {
    private AggregateTrade pending;

    AggregateTopic(final String name, final InstrumentInfo instrument) {
        super(name, instrument);
    }

    @Override
    void onMessage(final FeedMessage message) {
        if (message instanceof FeedMessage.Trade trade) {
            final AggregateTrade joined = pending == null ? null : pending.with(trade);
            if (joined == null) {
                flush();
                pending = AggregateTrade.of(trade);
            } else {
                pending = joined;
            }
        } else if (!(message instanceof FeedMessage.Ticker)) {
            flush();
        }
    }

    private void flush() {
        if (pending != null) {
            collect(event("aggTrade", instrument()).setAll(TradeJson.aggregate(pending)));
            pending = null;
        }
    }
}
