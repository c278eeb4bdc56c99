package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;
import java.util.List;

/**
 * Builds the state of an order directly after a command. It uses the read model if available, and otherwise only the
 * request and its outcome, without fills. Thread safe.
 */
record AcceptedOrders(InstrumentDirectory instruments) {
    OrderRecord ofRequest(final OrderSpec request, final CommandResult result) {
        return leftBy(requested(request, result.orderId(), result), result);
    }

    /** Builds one leg of a plain pair, which is linked to the other but is in no list. */
    OrderRecord ofPair(final OrderListRequest pair, final int index, final CommandResult result) {
        final long otherLeg = result.orderId() + 1 - index;
        return part(pair.orders().get(index).toBuilder().linkedOrderId(otherLeg).build(), index, result);
    }

    /** Builds one order of a list. */
    OrderRecord ofList(final OrderListRequest list, final int index, final CommandResult result) {
        final OrderListing listing =
                new OrderListing(result.orderId(), list.type(), list.orders().size(), list.clientListId());
        return part(list.orders().get(index).toBuilder().list(listing).build(), index, result);
    }

    /** The outcome describes only the first order of a command. */
    private OrderRecord part(final OrderSpec request, final int index, final CommandResult result) {
        return index == 0 ? ofRequest(request, result) : requested(request, result.orderId() + index, result);
    }

    private OrderRecord requested(final OrderSpec request, final long orderId, final CommandResult result) {
        final OrderSpec spec = request.quantity() == 0 ? withQuantityOf(result, request) : request;
        final OrderState state = OrderState.builder()
                .leaves(spec.quantity())
                .waiting(OrderTypes.isConditional(spec.type()))
                .pending(spec.list().isExit(orderId))
                .sequence(result.lastSequence())
                .updatedNs(result.time())
                .build();
        final InstrumentInfo market = instruments.find(spec.instrumentId());
        return new OrderRecord(
                orderId,
                result.account(),
                market.symbol(),
                market.compactSymbol(),
                spec,
                state,
                List.of(),
                result.time());
    }

    /** Builds an amended or cancelled order from the outcome alone, which lacks the order's terms. */
    static OrderRecord ofChange(final CommandResult result) {
        return new OrderRecord(
                result.orderId(),
                result.account(),
                null,
                null,
                withQuantityOf(result, OrderSpec.NONE),
                after(result, OrderState.builder()),
                List.of(),
                result.time());
    }

    /**
     * Returns an order from the read model as of a command's last event, so that a client that waits for the returned
     * sequence sees all of the command's effects. If the order has not changed since, the read model's state is used.
     */
    static OrderRecord asOf(final OrderRecord found, final CommandResult result) {
        return found.sequence() <= result.lastSequence() || OrderTypes.isConditional(found.type())
                ? found.until(result.lastSequence())
                : leftBy(found, result);
    }

    private static OrderRecord leftBy(final OrderRecord order, final CommandResult result) {
        return order.at(
                OrderState.isOpen(result.orderStatus()) ? withQuantityOf(result, order.spec()) : order.spec(),
                after(result, order.state().toBuilder()));
    }

    private static OrderSpec withQuantityOf(final CommandResult result, final OrderSpec spec) {
        final long quantity = result.filledQuantity() + result.leavesQuantity();
        return quantity == spec.quantity()
                ? spec
                : spec.toBuilder().quantity(quantity).build();
    }

    private static OrderState after(final CommandResult result, final OrderState.Builder before) {
        return before.status(result.orderStatus())
                .cancelReason(result.cancelReason())
                .leaves(result.leavesQuantity())
                .filledQuantity(result.filledQuantity())
                .filledNotional(result.filledNotional())
                .fee(result.fee())
                .sequence(result.lastSequence())
                .updatedNs(result.time())
                .build();
    }
}
