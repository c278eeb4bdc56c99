package io.unidatum.exchange.gateway.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.auth.Access;
import io.unidatum.exchange.gateway.auth.Authenticator;
import io.unidatum.exchange.gateway.auth.Caller;
import io.unidatum.exchange.gateway.auth.Credentials;
import io.unidatum.exchange.gateway.auth.SessionTokens;
import io.unidatum.exchange.gateway.orders.CommandOrigin;
import io.unidatum.exchange.gateway.orders.OrderName;
import io.unidatum.exchange.gateway.orders.OrderParser;
import io.unidatum.exchange.gateway.orders.RequestId;
import io.unidatum.exchange.gateway.people.ClientAddress;
import io.unidatum.exchange.gateway.people.SessionCookie;
import io.unidatum.exchange.gateway.view.Instrument;
import io.unidatum.exchange.gateway.view.InstrumentDirectory;
import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** A request with its body, and what endpoints read of it. Lives on one event loop. */
final class ApiRequest {
    /** Where the routing context has the caller's account, once it is known. */
    static final String ACCOUNT = "account";

    private static final int MAX_DIGITS = 19;
    private static final int MAX_EMPTY_BODY = 16;
    private static final MultiMap NO_QUERY = MultiMap.caseInsensitiveMultiMap();
    /** Seconds that are taken for milliseconds give times before this one. */
    private static final long EARLIEST_NS = TimeUnit.DAYS.toNanos(10 * 365);

    private static final Pattern EMPTY_BODY = Pattern.compile("\\s*(\\{\\s*}|null)?\\s*");

    private final RoutingContext ctx;
    private final Authenticator authenticator;
    private final byte[] body;
    private final QueryParameters query;
    private final String idempotencyKey;
    private Caller forSubAccount;

    /** Reads what all endpoints have. Throws what is wrong with it, before anything is done. */
    ApiRequest(final RoutingContext ctx, final Authenticator authenticator, final Route route, final byte[] body) {
        this.ctx = ctx;
        this.authenticator = authenticator;
        this.body = body;
        this.query =
                new QueryParameters(ctx.request().query() == null ? NO_QUERY : ctx.queryParams(), route.parameters());
        this.idempotencyKey = RequestId.checkKey(header("Idempotency-Key"));
        if (route.fields() == null && hasBody()) {
            if (ctx.request().getHeader("X-Signature") != null) {
                // An unsigned body may be a third party's: report the signature first.
                caller();
            }
            throw ApiError.badRequest(
                    "UNEXPECTED_BODY", "this request must not have a body, and nothing was done: leave it out");
        }
    }

    Caller reader() {
        return Access.READ.require(caller());
    }

    /** Where a command comes from that does this: the caller, who may, and the connection if the request names one. */
    CommandOrigin origin(final Access access) {
        final Caller caller = access.require(caller());
        final RequestId id = RequestId.of(caller, idempotencyKey);
        RequestTrace.onCommand(ctx, id);
        return new CommandOrigin(caller, id, connectionId());
    }

    /** The id of the logical connection that the request belongs to; 0 for none. */
    long connectionId() {
        final String text = header("X-Connection-Id");
        return text == null ? 0 : id(text, "INVALID_CONNECTION_ID", "X-Connection-Id");
    }

    /** Whether there is a body that says something: some clients send one with every request. */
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

    /** Whether a proxy says that it passes this on for a client. */
    boolean cameThroughProxy() {
        return header(ClientAddress.FORWARDED) != null;
    }

    /** Whether the path ends in a slash: behind it may have been meant an id that a script left empty. */
    boolean endsInSlash() {
        return ctx.request().path().endsWith("/");
    }

    /** The market that the path names, whose slash may stand there as it is. */
    Instrument marketInPath(final InstrumentDirectory instruments) {
        final String symbol = ctx.pathParam("symbol");
        return instruments.require(symbol != null ? symbol : ctx.pathParam("base") + "/" + ctx.pathParam("quote"));
    }

    /** A path parameter that is an order's id, above 0. */
    long idInPath(final String name) {
        return idInPath(name, "INVALID_ORDER_ID", "an order id");
    }

    /** A path parameter that is an id of this kind, above 0. */
    long idInPath(final String name, final String code, final String kind) {
        return id(ctx.pathParam(name), code, kind);
    }

    /** The order that the query names; null if it names none. */
    OrderName orderInQuery() {
        final String orderId = query("order_id");
        final String clientOrderId = query("client_order_id");
        if (orderId != null && clientOrderId != null) {
            throw ApiError.badRequest("INVALID_PARAMETER", "give either order_id or client_order_id");
        }
        if (orderId != null) {
            return OrderName.of(id(orderId, "INVALID_ORDER_ID", "order_id"));
        }
        return clientOrderId == null ? null : OrderName.of(OrderParser.checkClientOrderId(clientOrderId));
    }

    /** A query parameter; null if it is not there. */
    String query(final String name) {
        return query.get(name);
    }

    long number(final String name, final long absent, final long least, final long most) {
        final String text = query(name);
        if (text == null) {
            return absent;
        }
        final long value = Digits.parse(text, MAX_DIGITS);
        if (value < least || value > most) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER",
                    name + " must be a whole number"
                            + (most == Long.MAX_VALUE ? " from " + least + " on" : " from " + least + " to " + most));
        }
        return value;
    }

    /** A query parameter that is true or false; false if it is not there. */
    boolean flag(final String name) {
        final String text = query(name);
        if (text != null && !text.equals("true") && !text.equals("false")) {
            throw ApiError.badRequest("INVALID_PARAMETER", name + " must be true or false");
        }
        return "true".equals(text);
    }

    /** A query parameter that is a symbol, which must be there. */
    String symbol() {
        final String symbol = query("symbol");
        if (symbol == null) {
            throw ApiError.badRequest("MISSING_FIELD", "name the symbol: ?symbol=DEC-USD");
        }
        return symbol;
    }

    /** A query parameter that is a time, in ns since the epoch. */
    long time(final String name, final long absent) {
        final String text = query(name);
        if (text == null) {
            return absent;
        }
        // A plus sign that was not escaped comes as a space.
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

    /** A header that says what is to be done; null if it is not there. */
    String header(final String name) {
        final MultiMap headers = ctx.request().headers();
        final String first = headers.get(name);
        if (first != null && !headers.getAll(name).stream().allMatch(first::equals)) {
            throw ApiError.badRequest("INVALID_HEADER", name + " is given more than once: give it once");
        }
        return first;
    }

    /** Who sent it, whatever that one may do. */
    Caller caller() {
        if (forSubAccount != null) {
            return forSubAccount;
        }
        final HttpServerRequest request = ctx.request();
        final Credentials credentials =
                SessionCookie.credentials(request).from(ClientAddress.of(request, authenticator.isBehindProxy()));
        final Caller caller =
                authenticator.authenticate(credentials, request.method().name(), request.uri(), idempotencyKey, body);
        ctx.put(ACCOUNT, caller.account());
        return caller;
    }

    /** The browser session that sent it; null for an API key or a test account. */
    SessionTokens.Session session() {
        return authenticator.sessionOf(SessionCookie.credentials(ctx.request()));
    }

    /** From now on it is a request of a sub-account, which must be the caller's. */
    ApiRequest actingFor(final Caller master, final long subAccount) {
        forSubAccount = master.actingFor(subAccount);
        return this;
    }

    /** Runs tasks on its event loop; to be called there. */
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
