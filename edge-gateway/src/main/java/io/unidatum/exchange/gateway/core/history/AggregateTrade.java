package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.sbe.common.Side;

/**
 * The fills of one taker order at one price, combined and identified by the first trade id.
 *
 * @param price in units of 10<sup>-8</sup>.
 * @param quantity the total, in units of 10<sup>-8</sup>.
 * @param timeNs the cluster time, in ns.
 */
public record AggregateTrade(long firstId, long lastId, long price, long quantity, Side takerSide, long timeNs) {
    public static AggregateTrade of(final FeedMessage.Trade trade) {
        return new AggregateTrade(
                trade.tradeId(), trade.tradeId(), trade.price(), trade.quantity(), trade.takerSide(), trade.timeNs());
    }

    /** Merges an adjacent trade. Returns null if its price, side or timestamp differs. */
    public AggregateTrade with(final FeedMessage.Trade trade) {
        return trade.price() == price && trade.timeNs() == timeNs && trade.takerSide() == takerSide
                ? new AggregateTrade(
                        Math.min(firstId, trade.tradeId()),
                        Math.max(lastId, trade.tradeId()),
                        price,
                        quantity + trade.quantity(),
                        takerSide,
                        timeNs)
                : null;
    }
}
