package io.unidatum.exchange.gateway.core.alias;

import io.unidatum.exchange.gateway.core.orders.OrderRef;

/**
 * One request's use of a client id. Clients may reuse ids, so a name can have several aliases.
 *
 * @param givenNs the cluster time of the request, in ns, which tells the aliases of one name apart.
 * @param order the order that it names; by client order id while the order id is not known.
 */
public record Alias(Key key, long givenNs, OrderRef order) {
    static final OrderRef NO_ORDER = new OrderRef(0, "");

    /** The separate namespaces of an account's aliases. */
    public enum Kind {
        /** The new id of an amended order. */
        ORDER,
        /** The id of a cancel request. Clients often number these apart from their orders. */
        CANCEL,
        /** The id of a list, which names its first order. */
        LIST
    }

    /** The look-up key of an alias. */
    public record Key(long account, Kind kind, String name) {}

    Alias naming(final OrderRef named) {
        return new Alias(key, givenNs, named);
    }

    boolean isWithdrawn() {
        return order.equals(NO_ORDER);
    }
}
