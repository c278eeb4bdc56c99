package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.Credentials;
import io.unidatum.exchange.gateway.core.auth.SessionTokens;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.ConnectionOrder;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.json.ClientTime;
import io.unidatum.exchange.gateway.protocol.json.RequestSignatures;
import io.unidatum.exchange.gateway.protocol.people.SessionCookie;
import io.unidatum.exchange.gateway.protocol.socket.ClientAddress;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A REST request with its body, and accessors that validate its parts. Confined to one event loop. */
final class ApiRequest {
    /** The routing context key of the authenticated account. */
    static final String ACCOUNT = "account";

    private static final String CLIENT_TIME = "X-Client-Time";
    private static final int MAX_DIGITS = 19;
    private static final int MAX_EMPTY_BODY = 16;
    private static final MultiMap NO_QUERY = MultiMap.caseInsensitiveMultiMap();
    /** Earlier times are rejected, because they usually mean that the client sent seconds instead of milliseconds. */
    private static final long EARLIEST_NS = TimeUnit.DAYS.toNanos(10 * 365);

    private static final Pattern EMPTY_BODY = Pattern.compile("\\s*(\\{\\s*}|null)?\\s*");

    private final RoutingContext ctx;
    private final Authenticator authenticator;
    private final Route route;
    private final byte[] body;
    private final Turn turn;
    private final long notBeforeMs;
    private final QueryParameters query;
    private final String idempotencyKey;
    private Caller forSubAccount;

    /**
     * Validates the query parameters, the idempotency key and the presence of a body before the endpoint runs.
     *
     * @param notBeforeMs the time of a request that states none.
     */
    ApiRequest(
            final RoutingContext ctx,
            final Authenticator authenticator,
            final Route route,
            final byte[] body,
            final Turn turn,
            final long notBeforeMs) {
        this.ctx = ctx;
        this.authenticator = authenticator;
        this.body = body;
        this.turn = turn;
        this.route = route;
        this.notBeforeMs = notBeforeMs;
        this.query =
                new QueryParameters(ctx.request().query() == null ? NO_QUERY : ctx.queryParams(), route.parameters());
        this.idempotencyKey = GatewayRequestId.checkKey(header("Idempotency-Key"));
        if (route.fields() == null && hasBody()) {
            if (ctx.request().getHeader("X-Signature") != null) {
                // A third party may have added the body, so report a bad signature first.
                caller();
            }
            throw ApiError.badRequest(
                    "UNEXPECTED_BODY", "this request must not have a body, and nothing was done: leave it out");
        }
    }

    Caller reader() {
        return Access.READ.require(caller());
    }

    /** Authenticates and authorises the caller, and returns the origin for the request's command. */
    CommandOrigin origin(final Access access) {
        final Caller caller = access.require(caller());
        final GatewayRequestId id = GatewayRequestId.of(caller, idempotencyKey);
        RequestTrace.onCommand(ctx, id);
        final ConnectionOrder order =
                ClientChannel.of(ctx.request().connection()).order();
        return new CommandOrigin(
                caller, id, connectionId(), Source.HTTP, turn, order.onRequest(caller.account(), requestTime()));
    }

    boolean hasIdempotencyKey() {
        return idempotencyKey != null;
    }

    /** Must follow authentication. A signed request ignores the header, which a third party could have added. */
    private RequestTime requestTime() {
        final Credentials credentials = SessionCookie.credentials(ctx.request());
        if (credentials.hasSignature()) {
            return RequestSignatures.timeOf(credentials);
        }
        final String text = header(CLIENT_TIME);
        if (text == null) {
            return RequestTime.notBefore(notBeforeMs);
        }
        final RequestTime time = ClientTime.parse(text, CLIENT_TIME, "INVALID_HEADER");
        if (!RiskReducingRequests.include(ctx, body)) {
            ClientTime.checkNotAhead(time, CLIENT_TIME, authenticator.nowMs());
        }
        return time;
    }

    /** Returns the id of the request's logical connection, or 0 if the request does not specify one. */
    long connectionId() {
        final String text = header("X-Connection-Id");
        return text == null ? 0 : id(text, "INVALID_CONNECTION_ID", "X-Connection-Id");
    }

    /** Whether the body has content. Some clients send an empty object or null with every request. */
    boolean hasBody() {
        return body.length > MAX_EMPTY_BODY
                || !EMPTY_BODY.matcher(new String(body, StandardCharsets.UTF_8)).matches();
    }

    ObjectNode json() {
        if (body.length == 0) {
            throw ApiError.badRequest("MALFORMED_JSON", "the body is empty: a JSON object is expected");
        }
        return Json.parseObject(body);
    }

    /** Whether the request has a proxy's forwarding header. */
    boolean cameThroughProxy() {
        return header(ClientAddress.FORWARDED) != null;
    }

    /** Whether the path ends in a slash, which can mean that a script left an id empty. */
    boolean endsInSlash() {
        return ctx.request().path().endsWith("/");
    }

    /** Returns the market named in the path. The symbol's slash need not be escaped. */
    InstrumentInfo marketInPath(final InstrumentDirectory instruments) {
        final String symbol = ctx.pathParam("symbol");
        return instruments.require(symbol != null ? symbol : ctx.pathParam("base") + "/" + ctx.pathParam("quote"));
    }

    /** Parses a path parameter as a positive order id. */
    long idInPath(final String name) {
        return idInPath(name, "INVALID_ORDER_ID", "an order id");
    }

    /** Parses a path parameter as a positive id. The code and kind are used in the error. */
    long idInPath(final String name, final String code, final String kind) {
        return id(ctx.pathParam(name), code, kind);
    }

    /** Returns the order that the query parameters identify, or null if they do not specify one. */
    OrderRef orderInQuery() {
        final String orderId = query("order_id");
        final String clientOrderId = query("client_order_id");
        if (orderId != null && clientOrderId != null) {
            throw ApiError.badRequest("INVALID_PARAMETER", "give either order_id or client_order_id");
        }
        if (orderId != null) {
            return OrderRef.of(id(orderId, "INVALID_ORDER_ID", "order_id"));
        }
        return clientOrderId == null ? null : OrderRef.of(OrderParser.checkClientOrderId(clientOrderId));
    }

    /** Returns a declared query parameter, or null if absent. */
    String query(final String name) {
        return query.get(name);
    }

    long number(final String name, final long absent, final long min, final long max) {
        final String text = query(name);
        if (text == null) {
            return absent;
        }
        final long value = Digits.parse(text, MAX_DIGITS);
        if (value < min || value > max) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER",
                    name + " must be a whole number"
                            + (max == Long.MAX_VALUE ? " from " + min + " on" : " from " + min + " to " + max));
        }
        return value;
    }

    /** Returns a boolean query parameter, or false if absent. */
    boolean flag(final String name) {
        final String text = query(name);
        if (text != null && !text.equals("true") && !text.equals("false")) {
            throw ApiError.badRequest("INVALID_PARAMETER", name + " must be true or false");
        }
        return "true".equals(text);
    }

    /** Returns the required {@code symbol} query parameter. */
    String symbol() {
        final String symbol = query("symbol");
        if (symbol == null) {
            throw ApiError.badRequest("MISSING_FIELD", "name the symbol: ?symbol=DEC-USD");
        }
        return symbol;
    }

    /** Parses a query parameter as a time, and returns ns since the epoch. */
    long time(final String name, final long absent) {
        final String text = query(name);
        if (text == null) {
            return absent;
        }
        // An unescaped plus sign is decoded as a space.
        final long time = Times.parse(text.replace(' ', '+'));
        if (time < 0 || time > 0 && time < EARLIEST_NS) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER",
                    name + " must be a time such as 2026-01-31T12:00:00Z, a day such as 2026-01-31, or"
                            + " milliseconds (not seconds) since 1970");
        }
        return time;
    }

    long minSequence() {
        return number("min_sequence", 0, 0, Long.MAX_VALUE);
    }

    /** Returns a header, or null if absent. Conflicting duplicates are rejected. */
    String header(final String name) {
        final MultiMap headers = ctx.request().headers();
        final String first = headers.get(name);
        if (first != null && !headers.getAll(name).stream().allMatch(first::equals)) {
            throw ApiError.badRequest("INVALID_HEADER", name + " is given more than once: give it once");
        }
        return first;
    }

    /** Authenticates the caller. Permissions are not checked. */
    Caller caller() {
        if (forSubAccount != null) {
            return forSubAccount;
        }
        final HttpServerRequest request = ctx.request();
        final Credentials credentials =
                SessionCookie.credentials(request).from(ClientAddress.of(request, authenticator));
        final Caller caller = RequestSignatures.authenticate(
                authenticator,
                credentials,
                request.method().name(),
                request.uri(),
                idempotencyKey,
                body,
                () -> route.mayBeLate().test(this));
        ctx.put(ACCOUNT, caller.account());
        return caller;
    }

    /** Returns the request's browser session, or null for an API key or a test account. */
    SessionTokens.Session session() {
        return authenticator.sessionOf(SessionCookie.credentials(ctx.request()));
    }

    /** Makes the request act on a sub-account. Ownership must already have been verified. */
    ApiRequest actingFor(final Caller master, final long subAccount) {
        forSubAccount = master.actingFor(subAccount);
        return this;
    }

    /** Returns an executor for the request's event loop. Must be called on that loop. */
    Executor loop() {
        final Context loop = ctx.vertx().getOrCreateContext();
        return task -> loop.runOnContext(turn -> task.run());
    }

    private static long id(final String text, final String code, final String kind) {
        final long id = Digits.parse(text, MAX_DIGITS);
        if (id <= 0) {
            throw ApiError.badRequest(code, kind + " must be a whole number above 0");
        }
        return id;
    }
}
