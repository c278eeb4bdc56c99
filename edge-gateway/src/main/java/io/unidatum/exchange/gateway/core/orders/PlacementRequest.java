package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A request that places orders, in the form that {@link IdempotentOrders} needs to recognise and repeat it.
 *
 * @param orders one order, or those of a list in the list's order.
 * @param clientListId empty if there is none.
 * @param command sends the command under the origin's request id.
 */
public record PlacementRequest(
        List<OrderSpec> orders, String clientListId, Function<CommandOrigin, CompletableFuture<Submission>> command) {
    /** The client order id of the first order, by which earlier attempts are looked up. */
    String clientOrderId() {
        return orders.get(0).clientOrderId();
    }

    public boolean isList() {
        return orders.size() > 1;
    }

    /** Whether the quantity depends on the order book, and so can differ between attempts. */
    public boolean isSaleByAmount() {
        final OrderSpec first = orders.get(0);
        return !isList() && first.side() == Side.SELL && first.quoteAmount() != 0;
    }

    /** Whether existing orders have this request's client ids. A plain pair may be stored without a list id. */
    boolean hasIdsOf(final List<OrderRecord> existing) {
        return allMatch(existing, (order, known) -> {
            final String listId = known.list().clientId();
            return known.clientOrderId().equals(order.clientOrderId())
                    && (!isList() || listId.isEmpty() || listId.equals(clientListId));
        });
    }

    /** Whether existing orders may have come from an earlier attempt of this request. */
    boolean mayHavePlaced(final List<OrderRecord> existing) {
        return hasIdsOf(existing)
                && isList() == (existing.get(0).list().id() != 0)
                && allMatch(existing, PlacementRequest::hasTermsOf);
    }

    private boolean allMatch(final List<OrderRecord> existing, final BiPredicate<OrderSpec, OrderRecord> matches) {
        return existing.size() == orders.size()
                && IntStream.range(0, orders.size()).allMatch(i -> matches.test(orders.get(i), existing.get(i)));
    }

    /** Compares the terms, allowing a smaller quantity because the exchange may have reduced the order. */
    private static boolean hasTermsOf(final OrderSpec order, final OrderRecord known) {
        return known.instrumentId() == order.instrumentId()
                && known.side() == order.side()
                && known.type() == order.type()
                && (!OrderTypes.hasLimitPrice(order.type()) || known.price() == order.price())
                && (!OrderTypes.hasStopPrice(order.type()) || known.spec().stopPrice() == order.stopPrice())
                && (order.quantity() == 0 || known.quantity() <= order.quantity());
    }
}
