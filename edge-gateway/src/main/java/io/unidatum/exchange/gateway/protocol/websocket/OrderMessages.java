package io.unidatum.exchange.gateway.protocol.websocket;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.connection.LogicalConnection;
import io.unidatum.exchange.gateway.core.orders.BodyFields;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.Fields;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.core.orders.RiskReducingJson;
import io.unidatum.exchange.gateway.protocol.json.ClientTime;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Handles orders over WebSocket. Resolves the caller and target, then delegates to the service that REST uses. */
final class OrderMessages {
    private static final String TIMESTAMP = "timestamp";

    private final OrderService orders;
    private final Authenticator authenticator;
    private final Duration patience;

    /** The order message types, each with the fields that it permits in addition to the common ones. */
    enum Kind {
        PLACE("order"),
        PLACE_OCO("order"),
        BATCH("orders"),
        AMEND("order_id", "client_order_id", "price", "quantity", "stop_price"),
        CANCEL("order_id", "client_order_id", "symbol"),
        CANCEL_ALL("symbol", "side", "firm"),
        SET_MAKER_PROTECTION(BodyFields.PROTECTION.all().toArray(String[]::new)),
        QUOTE(BodyFields.QUOTE.and("symbol").all().toArray(String[]::new));

        private final KnownNames fields;

        Kind(final String... own) {
            fields = KnownNames.of("type", "action", "id", "account", "idempotency_key", TIMESTAMP)
                    .and(own);
        }

        /** Returns the kind for a message type, or null if it is not an order message. */
        static Kind of(final String type) {
            return Arrays.stream(values())
                    .filter(kind -> kind.text().equals(type))
                    .findFirst()
                    .orElse(null);
        }

        static String names() {
            return Arrays.stream(values()).map(Kind::text).collect(Collectors.joining(", "));
        }

        boolean reducesRisk(final ObjectNode json) {
            return this == CANCEL
                    || this == CANCEL_ALL
                    || this == BATCH && RiskReducingJson.isBatchOfCancels(json)
                    || this == QUOTE && RiskReducingJson.isEmptyQuote(json);
        }

        private String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    OrderMessages(final Core core, final OrderService orders) {
        this.orders = orders;
        this.authenticator = core.authenticator();
        this.patience = core.readWait();
    }

    /**
     * Executes a request and responds once the cluster has committed it, echoing any id.
     *
     * @param notBeforeMs the time of a message that has no timestamp.
     */
    void onMessage(
            final WebSocketConnection connection,
            final Kind kind,
            final ObjectNode json,
            final JsonNode id,
            final long notBeforeMs) {
        kind.fields.rejectUnknown(json);
        final boolean reducesRisk = kind.reducesRisk(json);
        final CommandOrigin untimed = origin(connection, json, reducesRisk);
        final RequestTime time = timeOf(json, reducesRisk, notBeforeMs);
        Access.TRADE.require(untimed.caller());
        final CommandOrigin origin = untimed.at(connection.channel().order().onRequest(untimed.account(), time));
        connection.beginCommand(reducesRisk);
        final Turn turn = connection.channel().commands().nextTurn(patience);
        final CompletableFuture<OrderService.Response> response;
        try {
            response = execute(kind, origin.inTurn(turn), json);
        } catch (final RuntimeException ex) {
            turn.close();
            connection.endCommand();
            throw ex;
        }
        final Context loop = Vertx.currentContext();
        response.whenComplete((known, failure) -> loop.runOnContext(done -> {
            turn.close();
            connection.endCommand();
            if (failure == null) {
                connection.send(text(known, id));
            } else {
                connection.sendError(Failures.errorOrLog(failure, "order_message_failed"), id);
            }
        }));
    }

    private CompletableFuture<OrderService.Response> execute(
            final Kind kind, final CommandOrigin origin, final ObjectNode json) {
        return switch (kind) {
            case PLACE -> orders.place(origin, object(json, "order"));
            case PLACE_OCO -> orders.placeOco(origin, object(json, "order"));
            case BATCH -> orders.batch(origin, json.retain("orders"));
            case AMEND -> orders.amend(origin, target(json), json.retain("price", "quantity", "stop_price"));
            case CANCEL -> orders.cancel(origin, target(json), ClientMessage.scalar(json, "symbol"));
            case CANCEL_ALL ->
                orders.cancelMany(
                        origin,
                        ClientMessage.scalar(json, "symbol"),
                        ClientMessage.scalar(json, "side"),
                        Fields.flag(json, "firm"));
            case QUOTE -> orders.quote(origin, json);
            case SET_MAKER_PROTECTION -> orders.protect(origin, json.retain(BodyFields.PROTECTION.all()));
        };
    }

    /**
     * Builds the command origin. Orders are tied to the socket's logical connection, if it has one for their account.
     */
    private CommandOrigin origin(
            final WebSocketConnection connection, final ObjectNode json, final boolean reducesRisk) {
        final Caller known = connection.caller() == null && reducesRisk ? connection.lateCaller() : connection.caller();
        final Caller caller = callerOf(known, ClientMessage.scalar(json, "account"));
        final String key = GatewayRequestId.checkKey(ClientMessage.scalar(json, "idempotency_key"));
        final LogicalConnection logical = connection.logical();
        return CommandOrigin.ofSession(
                caller,
                // One signature authenticates many orders on this socket, so it cannot serve as a request id.
                key == null ? GatewayRequestId.random() : GatewayRequestId.of(caller, key),
                logical != null && logical.account() == caller.account() ? logical.id() : 0);
    }

    private RequestTime timeOf(final ObjectNode json, final boolean reducesRisk, final long notBeforeMs) {
        final String text = ClientMessage.scalar(json, TIMESTAMP);
        if (text == null) {
            return RequestTime.notBefore(notBeforeMs);
        }
        final RequestTime time = ClientTime.parse(text, TIMESTAMP, "INVALID_FIELD");
        if (!reducesRisk) {
            ClientTime.checkNotAhead(time, TIMESTAMP, authenticator.nowMs());
        }
        return time;
    }

    private Caller callerOf(final Caller known, final String named) {
        if (known == null) {
            return authenticator.testAccounts().caller(named);
        }
        if (!authenticator.isUnchanged(known)) {
            throw new ApiException(401, "KEY_CHANGED", "the API key was changed: authenticate again");
        }
        if (named == null || named.equals(Long.toUnsignedString(known.account()))) {
            return known;
        }
        if (known.isSigned()) {
            throw new ApiException(
                    403,
                    "NOT_PERMITTED",
                    "this socket acts for account " + Long.toUnsignedString(known.account())
                            + ": leave out account, or open another socket");
        }
        return authenticator.testAccounts().caller(named);
    }

    private static OrderRef target(final ObjectNode json) {
        final String orderId = ClientMessage.scalar(json, "order_id");
        final String clientOrderId = ClientMessage.scalar(json, "client_order_id");
        if ((orderId == null) == (clientOrderId == null)) {
            throw ApiError.badRequest("MISSING_FIELD", "name the order by order_id or client_order_id");
        }
        if (orderId == null) {
            return OrderRef.of(OrderParser.checkClientOrderId(clientOrderId));
        }
        return OrderRef.of(Fields.orderId(json, "order_id"));
    }

    private static ObjectNode object(final ObjectNode json, final String field) {
        if (json.get(field) instanceof ObjectNode object) {
            return object;
        }
        throw ApiError.badRequest("MISSING_FIELD", field + " must be an object, with the fields that REST takes");
    }

    private static ObjectNode text(final OrderService.Response response, final JsonNode id) {
        final ObjectNode json = Subscriptions.response("response", id).put("status", response.status());
        if (response.replayed()) {
            json.put("replayed", true);
        }
        json.set("result", response.json());
        return json;
    }
}
