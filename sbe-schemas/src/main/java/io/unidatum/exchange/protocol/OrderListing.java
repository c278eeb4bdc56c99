package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.ListType;

/**
 * The order list that an order belongs to.
 *
 * @param id the id of the list's first order, or 0 for no list; the other orders have consecutive ids.
 * @param size the number of orders in the list.
 * @param clientId the client-assigned list id; empty if none was given.
 */
public record OrderListing(long id, ListType type, int size, String clientId) {
    /** The value for a standalone order or one placed by NewOco. */
    public static final OrderListing NONE = new OrderListing(0, ListType.NULL_VAL, 0, "");

    /** Whether the given order is an exit order, that is, one that is activated when the list's first order fills. */
    public boolean isExit(final long orderId) {
        return id != 0 && type != ListType.OCO && orderId != id;
    }
}
