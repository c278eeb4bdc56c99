package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.market.FeedMessage;
import io.unidatum.exchange.sbe.common.Side;

/**
 * What one order took at one price, as one trade. It is known by its first trade's id.
 *
 * @param price of them all, units of 10<sup>-8</sup>.
 * @param quantity together, units of 10<sup>-8</sup>.
 * @param timeNs cluster time, ns.
 */
public record AggregateTrade(long firstId, long lastId, long price, long quantity, Side takerSide, long timeNs) {
    public static AggregateTrade of(final FeedMessage.Trade trade) {
        return new AggregateTrade(
                trade.tradeId(), trade.tradeId(), trade.price(), trade.quantity(), trade.takerSide(), trade.timeNs());
    }

    /** Adds the next trade, or the one before; null if it is at another price, or another command's by its time. */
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
