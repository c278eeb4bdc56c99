package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Adapts orders to the cluster's encoding version. An option that the version lacks is checked here where that is
 * possible, and otherwise refused with an {@link ApiException}. Thread safe.
 */
record OrderAdapter(ClusterVersion version, InstrumentDirectory instruments) {
    /** Returns the order as it is to be sent. Before version 7, the last known price decides reject-if-triggered. */
    OrderSpec order(final OrderSpec order) {
        checkExitOptions(order);
        if (!order.rejectIfTriggered() || version.checksTriggers()) {
            return order;
        }
        if (isTriggered(order)) {
            throw RejectTable.of(RejectReason.WOULD_TRIGGER).exception();
        }
        return order.rejectingIfTriggered(false);
    }

    OrderListRequest pair(final OrderListRequest pair) {
        final OrderSpec stop = version.keepsEveryStop()
                ? pair.last()
                : pair.last().toBuilder().shrinks(false).build();
        return OrderListRequest.pair(pair.first(), order(stop));
    }

    /** Turns a refusal into an unreadable entry, so that the rest of the batch is still sent. */
    BatchEntry batchEntry(final BatchEntry entry) {
        try {
            if (entry instanceof BatchEntry.Place place) {
                return new BatchEntry.Place(order(place.order()));
            }
            return entry instanceof BatchEntry.PlaceOco oco ? new BatchEntry.PlaceOco(pair(oco.orders())) : entry;
        } catch (final ApiException ex) {
            return new BatchEntry.Unreadable(ex.error());
        }
    }

    /** Checks a list, and returns whether it must be sent as a plain pair because the version has no lists. */
    boolean mustSendAsPair(final OrderListRequest list) {
        list.orders().forEach(this::checkExitOptions);
        if (version.supportsLists()) {
            return false;
        }
        if (!list.isPlainPair()) {
            throw ApiError.unsupported(
                    "this exchange has not switched order lists on yet: it takes only pairs of a limit order and a "
                            + "stop with the same terms");
        }
        return true;
    }

    private boolean isTriggered(final OrderSpec order) {
        final long stopPrice = order.stopPrice();
        return stopPrice != 0 && OrderPreview.hasReached(order, stopPrice, instruments.lastPrice(order.instrumentId()));
    }

    private void checkExitOptions(final OrderSpec order) {
        if (order.persistent() && !OrderTypes.stopsLoss(order.type())) {
            throw ApiError.unsupported("only a stop can be persistent: with exits, set it on the stop-loss");
        }
        if ((order.persistent() || order.keepOnDisconnect()) && !version.supportsLastingStops()) {
            throw ApiError.unsupported(
                    "this exchange has not switched persistent and keep_on_disconnect on yet: leave them out");
        }
    }
}
