package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;

/** Checks the options of stops, and fits a pair to the cluster's encoding version. Thread safe. */
record OrderAdapter(ReadModel readModel) {
    /** Returns the order, or throws an {@link ApiException} if its options do not fit its type. */
    static OrderSpec checked(final OrderSpec order) {
        if (order.persistent() && !OrderTypes.stopsLoss(order.type())) {
            throw ApiError.unsupported("only a stop can be persistent: with exits, set it on the stop-loss");
        }
        return order;
    }

    /** Before encoding version 14, a stop that is not persistent cannot shrink. */
    OrderListRequest pair(final OrderListRequest pair) {
        final OrderSpec stop = readModel.hasSafeguards()
                ? pair.last()
                : pair.last().toBuilder().shrinks(false).build();
        return OrderListRequest.pair(pair.first(), checked(stop));
    }

    /** Turns a refusal into an unreadable entry, so that the rest of the batch is still sent. */
    BatchEntry batchEntry(final BatchEntry entry) {
        try {
            if (entry instanceof BatchEntry.Place place) {
                return new BatchEntry.Place(checked(place.order()));
            }
            return entry instanceof BatchEntry.PlaceOco oco ? new BatchEntry.PlaceOco(pair(oco.orders())) : entry;
        } catch (final ApiException ex) {
            return new BatchEntry.Unreadable(ex.error());
        }
    }
}
