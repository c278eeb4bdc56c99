package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.unidatum.exchange.sbe.common.Side;

/** Streams each trade of a market. */
final class TradeTopic extends LiveTopic {

    TradeTopic(final String name, final InstrumentInfo instrument) {
        super(name, instrument);
    }

    @Override
    void onMessage(final FeedMessage message) {
        if (message instanceof FeedMessage.Trade trade) {
            collect(event("trade", instrument())
                    .put("t", trade.tradeId())
                    .put("p", Decimals.text(trade.price()))
                    .put("q", Decimals.text(trade.quantity()))
                    .<ObjectNode>set("T", Timestamp.of(trade.timeNs()))
                    .put("m", trade.takerSide() == Side.SELL)
                    .put("M", true));
        }
    }
}
