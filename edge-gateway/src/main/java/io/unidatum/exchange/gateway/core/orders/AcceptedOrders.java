package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.gateway.core.view.OrderDetails;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.OrderState;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.util.List;

/**
 * Builds the state of an order directly after a command. It uses the read model if available, and otherwise only the
 * request and its outcome, without fills. Stateless.
 */
final class AcceptedOrders {
    private AcceptedOrders() {}

    static OrderRecord ofRequest(final NewOrderRequest request, final CommandResult result) {
        return leftBy(requested(request, result.orderId(), OrderListing.NONE, result), result);
    }

    /** Builds the stop leg of an OCO pair from the request, since the outcome has no details about it. */
    static OrderRecord stopLegOf(final OcoRequest request, final CommandResult result) {
        return requested(request.stopLeg(result.orderId()), result.orderId() + 1, OrderListing.NONE, result);
    }

    /** Builds one order of a list. The outcome describes only the first. */
    static OrderRecord ofList(final OrderListRequest list, final int index, final CommandResult result) {
        final OrderListing listing =
                new OrderListing(result.orderId(), list.type(), list.orders().size(), list.clientListId());
        final OrderRecord order = requested(list.orders().get(index), result.orderId() + index, listing, result);
        return index == 0 ? leftBy(order, result) : order;
    }

    private static OrderRecord requested(
            final NewOrderRequest request, final long orderId, final OrderListing list, final CommandResult result) {
        final OrderDetails details = new OrderDetails(
                request.prevention(),
                request.postOnly(),
                request.reduceOnly(),
                false,
                request.terms().in(list),
                OrderTypes.isConditional(request.type()),
                0,
                list.isExit(orderId),
                request.exitOptions());
        final long quantity =
                request.quantity() == 0 ? result.filledQuantity() + result.leavesQuantity() : request.quantity();
        return new OrderRecord(
                orderId,
                result.account(),
                request.clientOrderId(),
                request.instrument().instrumentId(),
                request.instrument().symbol(),
                request.side(),
                request.type(),
                request.timeInForce(),
                details,
                request.price(),
                quantity,
                quantity,
                0,
                0,
                0,
                OrderStatus.NEW,
                CancelReason.NULL_VAL,
                List.of(),
                result.lastSequence(),
                result.time(),
                result.time());
    }

    /** Builds an amended or cancelled order from the outcome alone, which lacks the order's terms. */
    static OrderRecord ofChange(final CommandResult result) {
        final long quantity = result.filledQuantity() + result.leavesQuantity();
        return new OrderRecord(
                result.orderId(),
                result.account(),
                "",
                0,
                null,
                null,
                null,
                null,
                null,
                0,
                quantity,
                result.leavesQuantity(),
                result.filledQuantity(),
                result.filledNotional(),
                result.fee(),
                result.orderStatus(),
                result.cancelReason(),
                List.of(),
                result.lastSequence(),
                result.time(),
                result.time());
    }

    /**
     * Returns an order from the read model as of a command's last event, so that a client that waits for the returned
     * sequence sees all of the command's effects. If the order has not changed since, the read model's state is used:
     * it includes the effects of triggered orders, which outcomes report only from encoding version 6.
     */
    static OrderRecord asOf(final OrderRecord found, final CommandResult result) {
        return found.sequence() <= result.lastSequence() || OrderTypes.isConditional(found.type())
                ? found.until(result.lastSequence())
                : leftBy(found, result);
    }

    private static OrderRecord leftBy(final OrderRecord order, final CommandResult result) {
        final boolean wasOpen = OrderFilter.OPEN.contains(result.orderStatus());
        return order.at(new OrderState(
                order.details(),
                order.price(),
                wasOpen ? result.filledQuantity() + result.leavesQuantity() : order.quantity(),
                result.leavesQuantity(),
                result.filledQuantity(),
                result.filledNotional(),
                result.fee(),
                result.orderStatus(),
                result.cancelReason(),
                result.lastSequence(),
                result.time()));
    }
}
