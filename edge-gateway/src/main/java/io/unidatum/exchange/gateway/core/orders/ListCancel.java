package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.sbe.common.ListType;
import java.util.List;
import java.util.Optional;

/** Chooses the order whose cancel ends a whole list. */
public final class ListCancel {
    private ListCancel() {}

    /**
     * An exit cancels its entry, and a persistent stop its take-profit, but not vice versa.
     *
     * @param list all orders of a list.
     * @return empty if the list has ended.
     */
    public static Optional<OrderRecord> target(final List<OrderRecord> list) {
        return list.stream()
                .filter(order -> order.isOpen()
                        && (order.list().type() == ListType.OCO || order.list().isExit(order.orderId())))
                .reduce((first, second) -> second.isPersistentStop() ? second : first);
    }
}
