package io.unidatum.exchange.gateway.protocol.json;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.AccountCommands;
import io.unidatum.exchange.gateway.core.orders.AccountRequests;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.BatchEntry;
import io.unidatum.exchange.gateway.core.orders.BatchParser;
import io.unidatum.exchange.gateway.core.orders.BodyFields;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.ExitParser;
import io.unidatum.exchange.gateway.core.orders.Fields;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.OrderListRequest;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacedOrder;
import io.unidatum.exchange.gateway.core.orders.QuoteJson;
import io.unidatum.exchange.gateway.core.orders.QuoteParser;
import io.unidatum.exchange.gateway.core.orders.QuoteRequest;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.view.ConnectionDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Handles JSON order requests for REST and WebSocket: parses their fields, and builds the response.
 * Thread safe; never blocks.
 */
public final class OrderService {
    private final OrderParser parser;
    private final BatchParser batchParser;
    private final OrderEntry entry;
    private final AccountCommands commands;
    private final ConnectionDirectory connections;

    public OrderService(
            final OrderParser parser,
            final OrderEntry entry,
            final AccountCommands commands,
            final ConnectionDirectory connections) {
        this.parser = parser;
        this.batchParser = new BatchParser(parser);
        this.entry = entry;
        this.commands = commands;
        this.connections = connections;
    }

    /**
     * The response to a request. It is marked as replayed if it repeats the outcome of an earlier request with the same
     * id.
     */
    public record Response(int status, ObjectNode json, boolean replayed) {}

    /**
     * Places an order and its exits. As in all methods here, an {@link ApiException} may be thrown directly or fail the
     * future.
     */
    public CompletableFuture<Response> place(final CommandOrigin origin, final ObjectNode order) {
        final OrderSpec request = parser.parseOrder(order);
        final List<OrderSpec> exits = ExitParser.parse(order, request, entry.keepsEveryStop());
        return withConnection(origin, checked -> place(checked, request, exits));
    }

    private CompletableFuture<Response> place(
            final CommandOrigin origin, final OrderSpec request, final List<OrderSpec> exits) {
        if (exits.isEmpty()) {
            return entry.place(origin, request).thenApply(placed -> response(201, placed));
        }
        final List<OrderSpec> all =
                Stream.concat(Stream.of(request), exits.stream()).toList();
        return entry.placeList(origin, new OrderListRequest(ListType.BRACKET, "", all))
                .thenApply(placed -> {
                    final Response response = response(201, placed.get(0));
                    response.json().set("exits", Json.array(placed.subList(1, placed.size()), OrderService::order));
                    return response;
                });
    }

    /** Previews an order without placing it. */
    public CompletableFuture<ObjectNode> test(final Caller caller, final ObjectNode order) {
        final OrderSpec request = parser.parseOrder(order);
        return entry.test(caller, request, ExitParser.parse(order, request, entry.keepsEveryStop()));
    }

    /** Places an OCO pair. */
    public CompletableFuture<Response> placeOco(final CommandOrigin origin, final ObjectNode pair) {
        final OrderListRequest request = parser.parseOco(pair);
        return withConnection(origin, checked -> entry.placePair(checked, request))
                .thenApply(legs -> new Response(201, pair(legs), legs.get(0).replayed()));
    }

    /** Places, amends and cancels in one message to the cluster, with a result for each entry. */
    public CompletableFuture<Response> batch(final CommandOrigin origin, final ObjectNode batch) {
        final List<BatchEntry> entries = batchParser.parse(batch);
        return entries.stream().anyMatch(BatchEntry::isOrder)
                ? withConnection(origin, checked -> batch(checked, entries))
                : batch(origin, entries);
    }

    private CompletableFuture<Response> batch(final CommandOrigin origin, final List<BatchEntry> entries) {
        final List<CompletableFuture<List<PlacedOrder>>> responses = entry.batch(origin, entries);
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> {
                    if (origin.isReplayOnly() && responses.stream().anyMatch(OrderService::hasExpired)) {
                        throw RejectTable.of(RejectReason.EXPIRED_COMMAND).exception();
                    }
                    return results(entries, responses);
                });
    }

    private static boolean hasExpired(final CompletableFuture<?> completed) {
        return completed
                .handle((result, failure) -> failure != null && isExpiry(failure))
                .join();
    }

    private static boolean isExpiry(final Throwable failure) {
        return Failures.hasCode(failure, RejectReason.EXPIRED_COMMAND.name());
    }

    public CompletableFuture<Response> amend(
            final CommandOrigin origin, final OrderRef target, final ObjectNode terms) {
        final AmendRequest request = parser.parseAmend(terms);
        return entry.amend(origin, target, request).thenApply(placed -> response(200, placed));
    }

    /** Cancels an order. If a symbol is given, it must match the order's. */
    public CompletableFuture<Response> cancel(final CommandOrigin origin, final OrderRef target, final String symbol) {
        final CompletableFuture<PlacedOrder> cancelled =
                symbol == null ? entry.cancel(origin, target) : entry.cancel(origin, target, parser.instrument(symbol));
        return cancelled.thenApply(placed -> response(200, placed));
    }

    /**
     * Cancels all matching open orders and reports their number. A null symbol or side matches any. Fails if an order
     * was spared.
     */
    public CompletableFuture<Response> cancelMany(
            final CommandOrigin origin, final String symbol, final String side, final boolean withSubAccounts) {
        return commands.massCancel(
                        origin,
                        symbol == null ? 0 : parser.instrument(symbol).instrumentId(),
                        side == null ? Side.NULL_VAL : AccountRequests.side(side),
                        withSubAccounts)
                .thenApply(result -> {
                    if (AccountCommands.sparedBy(result) > 0) {
                        throw spared(result);
                    }
                    final ObjectNode json = Json.object()
                            .put("account", Long.toUnsignedString(origin.account()))
                            .put("cancelled_orders", AccountCommands.cancelledBy(result))
                            .put("sequence", result.sequence());
                    return new Response(200, json, result.replayed());
                });
    }

    /** The cluster has executed this mass cancel, and repeats its outcome for the same idempotency key. */
    private static ApiException spared(final Receipt massCancel) {
        final ApiError error = RejectTable.SPARED;
        final Map<String, Long> details = Map.of(
                "cancelled_orders", AccountCommands.cancelledBy(massCancel),
                "spared_orders", AccountCommands.sparedBy(massCancel),
                "sequence", massCancel.sequence());
        final String message = error.message() + " with a new idempotency key";
        return new ApiError(error.status(), error.code(), message, 0, null, details).exception();
    }

    /** Replaces the quotes in the market that the field symbol names. */
    public CompletableFuture<Response> quote(final CommandOrigin origin, final ObjectNode json) {
        final InstrumentInfo instrument = parser.instrument(Fields.requiredText(json, "symbol"));
        return quote(origin, QuoteParser.parse(instrument, json.retain(BodyFields.QUOTE.all())));
    }

    /** Replaces the quotes in one market. */
    public CompletableFuture<Response> quote(final CommandOrigin origin, final QuoteRequest quote) {
        return commands.massQuote(origin, quote)
                .thenApply(quotes -> new Response(
                        200,
                        QuoteJson.response(origin.account(), quote, quotes),
                        quotes.receipt().replayed()));
    }

    /** Sets market-maker protection in one market. */
    public CompletableFuture<Response> protect(final CommandOrigin origin, final ObjectNode json) {
        BodyFields.PROTECTION.rejectUnknown(json);
        final InstrumentInfo instrument = parser.instrument(Fields.requiredText(json, "symbol"));
        return commands.protect(origin, instrument, json)
                .thenApply(protection -> new Response(
                        200,
                        protection.terms().put("sequence", protection.receipt().sequence()),
                        protection.receipt().replayed()));
    }

    /**
     * An order that names a connection relies on being cancelled with it, so nothing is placed once that has closed. A
     * retry still gets its first outcome, because the order may have traded in the meantime.
     */
    private <T> CompletableFuture<T> withConnection(
            final CommandOrigin origin, final Function<CommandOrigin, CompletableFuture<T>> request) {
        if (origin.connectionId() == 0 || connections.isKnown(origin.account(), origin.connectionId())) {
            return request.apply(origin);
        }
        final ApiException refusal = unknownConnection();
        return request.apply(origin.replayOnly())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(isExpiry(failure) ? refusal : failure));
    }

    private ApiException unknownConnection() {
        return connections.isComplete()
                ? RejectTable.of(RejectReason.UNKNOWN_CONNECTION).exception()
                : ApiError.unavailable(
                        "STARTING",
                        "the gateway is still starting and does not know all connections yet: send it again");
    }

    private static Response results(
            final List<BatchEntry> entries, final List<CompletableFuture<List<PlacedOrder>>> responses) {
        final ObjectNode json = Json.object();
        final ArrayNode results = json.putArray("results");
        long sequence = 0;
        boolean hasReplayed = false;
        boolean hasExecuted = false;
        for (int i = 0; i < responses.size(); i++) {
            final ObjectNode result = results.addObject();
            try {
                final List<PlacedOrder> orders = responses.get(i).join();
                final boolean isNew =
                        entries.get(i) instanceof BatchEntry.Place || entries.get(i) instanceof BatchEntry.PlaceOco;
                result.put("status", isNew ? 201 : 200);
                if (orders.get(0).replayed()) {
                    result.put("replayed", true);
                    hasReplayed = true;
                } else {
                    hasExecuted = true;
                }
                if (orders.size() == 1) {
                    result.set("order", order(orders.get(0)));
                } else {
                    result.set("orders", pair(orders).get("orders"));
                }
                sequence = Math.max(sequence, orders.get(0).order().sequence());
            } catch (final CompletionException ex) {
                final ApiError error = Failures.errorOr(ex, ApiError.INTERNAL);
                result.put("status", error.status());
                result.putObject("error").put("code", error.code()).put("message", error.message());
            }
        }
        return new Response(200, json.put("sequence", sequence), hasReplayed && !hasExecuted);
    }

    private static ObjectNode pair(final List<PlacedOrder> legs) {
        final ObjectNode json = Json.object();
        final ArrayNode list = json.putArray("orders");
        legs.forEach(leg -> list.add(order(leg)));
        return json.put("sequence", legs.get(0).order().sequence());
    }

    private static ObjectNode order(final PlacedOrder placed) {
        final ObjectNode json = placed.order().toJson();
        return placed.complete() ? json : json.put("fills_pending", true);
    }

    private static Response response(final int status, final PlacedOrder placed) {
        return new Response(status, order(placed), placed.replayed());
    }
}
