package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.protocol.OrderSpec;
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
public record OrderListRequest(ListType type, String clientListId, List<OrderSpec> orders) {
    /** Reorders the legs of a pair so that the stop comes second. */
    public OrderListRequest {
        final List<OrderSpec> sorted = new ArrayList<>(orders);
        final int last = sorted.size() - 1;
        if (last == (type == ListType.OCO ? 1 : 2)
                && OrderTypes.stopsLoss(sorted.get(last - 1).type())) {
            Collections.swap(sorted, last - 1, last);
        }
        orders = List.copyOf(sorted);
    }

    /** Creates an OCO pair without a list id. */
    static OrderListRequest pair(final OrderSpec limit, final OrderSpec stop) {
        return new OrderListRequest(ListType.OCO, "", List.of(limit, stop));
    }

    public OrderSpec first() {
        return orders.get(0);
    }

    public OrderSpec last() {
        return orders.get(orders.size() - 1);
    }

    /**
     * Whether the NewOco command can express the list. That is a limit order and a stop that share all terms but their
     * prices and ids.
     */
    boolean isPlainPair() {
        final OrderSpec limit = first();
        final OrderSpec stop = last();
        return type == ListType.OCO
                && limit.type() == OrderType.LIMIT
                && (stop.type() == OrderType.STOP || stop.type() == OrderType.STOP_LIMIT)
                && limit.instrumentId() == stop.instrumentId()
                && limit.side() == stop.side()
                && limit.quantity() == stop.quantity()
                && limit.timeInForce() == stop.timeInForce()
                && limit.prevention() == stop.prevention()
                && limit.reduceOnly() == stop.reduceOnly()
                && limit.expireTime() == stop.expireTime()
                && limit.displayQuantity() == 0
                && stop.displayQuantity() == 0
                && !stop.postOnly();
    }
}
