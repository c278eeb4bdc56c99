package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A request for an order list: an OCO pair, or an entry with one or two exits. In a pair, the stop comes second. The
 * exits of a bracket have no quantity.
 *
 * @param clientListId empty if none was given.
 */
public record OrderListRequest(ListType type, String clientListId, List<NewOrderRequest> orders) {
    /** Reorders the legs of a pair so that the stop comes second. */
    public OrderListRequest {
        final List<NewOrderRequest> sorted = new ArrayList<>(orders);
        final int last = sorted.size() - 1;
        if (last == (type == ListType.OCO ? 1 : 2)
                && OrderTypes.stopsLoss(sorted.get(last - 1).type())) {
            Collections.swap(sorted, last - 1, last);
        }
        orders = List.copyOf(sorted);
    }

    public NewOrderRequest first() {
        return orders.get(0);
    }

    public NewOrderRequest last() {
        return orders.get(orders.size() - 1);
    }

    /**
     * Converts the list to the OCO command of clusters below encoding version 7, or returns null if that is not
     * possible.
     */
    OcoRequest asPair() {
        final NewOrderRequest limit = first();
        final NewOrderRequest stop = last();
        final boolean isPair = type == ListType.OCO
                && limit.type() == OrderType.LIMIT
                && (stop.type() == OrderType.STOP || stop.type() == OrderType.STOP_LIMIT)
                && limit.instrument().instrumentId() == stop.instrument().instrumentId()
                && limit.side() == stop.side()
                && limit.quantity() == stop.quantity()
                && limit.timeInForce() == stop.timeInForce()
                && limit.prevention() == stop.prevention()
                && limit.reduceOnly() == stop.reduceOnly()
                && limit.terms().expireTime() == stop.terms().expireTime()
                && limit.terms().displayQuantity() == 0
                && !stop.postOnly();
        return !isPair
                ? null
                : new OcoRequest(
                        limit.instrument(),
                        limit.side(),
                        limit.timeInForce(),
                        limit.prevention(),
                        limit.postOnly(),
                        limit.reduceOnly(),
                        limit.quantity(),
                        limit.price(),
                        stop.terms().stopPrice(),
                        stop.price(),
                        limit.terms().expireTime(),
                        limit.clientOrderId(),
                        stop.clientOrderId(),
                        stop.rejectIfTriggered(),
                        stop.exitOptions());
    }
}
