package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.client.market.OrderAction;
import io.unidatum.exchange.sbe.common.Side;

/**
 * An event of the complete level 3 feed.
 *
 * @param id the order's public id.
 * @param quantity what the order displays afterwards.
 * @param trade null unless the action is a trade.
 */
public record OrderEvent(
        OrderAction action,
        long sequence,
        long timeNs,
        Side side,
        long id,
        long price,
        long quantity,
        FeedMessage.Trade trade) {}
