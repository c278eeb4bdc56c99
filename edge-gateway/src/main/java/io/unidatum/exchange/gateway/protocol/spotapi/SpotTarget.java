package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.concurrent.CompletableFuture;

/** The order that a request refers to. If {@code clientOrderId} is not null, it must also match the order. */
record SpotTarget(OrderRef name, String clientOrderId) {
    /** Stands for the id 0, which no order has and which an {@link OrderRef} cannot express. */
    private static final SpotTarget NO_SUCH_ORDER = new SpotTarget(OrderRef.of(Long.MAX_VALUE), null);

    /** Parses the target from the exchange's order id, the client order id, or both. */
    static SpotTarget of(final Parameters parameters, final String idName, final String clientIdName) {
        final long id = parameters.number(idName, -1, 0);
        final String clientId = parameters.text(clientIdName);
        if (id < 0 && clientId == null) {
            throw ApiError.missing(idName + " or " + clientIdName);
        }
        if (clientId != null) {
            OrderParser.checkClientOrderId(clientId);
        }
        if (id > 0) {
            return new SpotTarget(OrderRef.of(id), clientId);
        }
        // Together with a client id, 0 is a placeholder for an unknown order id.
        return clientId == null ? NO_SUCH_ORDER : new SpotTarget(OrderRef.of(clientId), null);
    }

    CompletableFuture<Boolean> fits(final OrderRecord order, final Alias.Kind kind, final ClientIdAliases aliases) {
        return clientOrderId == null
                ? CompletableFuture.completedFuture(true)
                : aliases.isNameOf(order, kind, clientOrderId);
    }
}
