package io.unidatum.exchange.gateway.protocol.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.SessionTokens;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.protocol.ledger.Destinations;
import io.unidatum.exchange.gateway.protocol.socket.ClientAddress;
import io.unidatum.exchange.runtime.Hmac;
import io.unidatum.exchange.web.OwnOrigin;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the endpoints for users who log in with a browser. Cross-origin requests are rejected. */
public final class PeopleRoutes {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeopleRoutes.class);
    private static final int MAX_BODY = 16 * 1024;
    private static final String KEY_ID = "key_id";
    private static final String GENERATION = "generation";

    /**
     * Maximum delay of a response, measured from the request. It is below the timeouts of the page, the load balancer
     * and a draining gateway.
     */
    private static final Duration MAX_HOLD = Duration.ofSeconds(2);

    private final AccountsClient people;
    private final SessionTokens sessions;
    private final Authenticator authenticator;
    private final ReadModel readModel;
    private final AddressEntries entries;

    public PeopleRoutes(
            final AccountsClient people,
            final Authenticator authenticator,
            final ReadModel readModel,
            final Destinations destinations) {
        this.readModel = readModel;
        this.entries = new AddressEntries(destinations);
        this.people = people;
        this.sessions = authenticator.sessions();
        this.authenticator = authenticator;
    }

    /** Adds the routes to the public router, whose requests have passed the gateway's general checks. */
    public void add(final Router router) {
        router.route(PeopleRoute.BASE + "*")
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY))
                .handler(this::checkOrigin);
        for (final PeopleRoute route : PeopleRoute.ALL) {
            router.route(route.method(), PeopleRoute.BASE + route.path()).handler(ctx -> serve(ctx, route));
        }
    }

    /**
     * Rejects foreign origins, even those allowed by CORS_ORIGINS: they may use API keys, but not passwords or
     * sessions.
     */
    private void checkOrigin(final RoutingContext ctx) {
        final String origin = ctx.request().getHeader("Origin");
        if (origin == null
                || new OwnOrigin(authenticator.isDevelopmentMode())
                        .isOwn(origin, ctx.request().authority())) {
            ctx.next();
        } else {
            fail(ctx, new ApiException(403, "ORIGIN_NOT_ALLOWED", "only the exchange's own page may do this"));
        }
    }

    private void serve(final RoutingContext ctx, final PeopleRoute route) {
        final Future<ObjectNode> response;
        try {
            final ObjectNode body = body(ctx, route);
            response = switch (route.operation()) {
                case "GET " -> people.isServed() ? forward(ctx, route, body) : Future.succeededFuture(loginDisabled());
                case "GET session" -> Future.succeededFuture(session(ctx.request()));
                case "POST session/signature" -> Future.succeededFuture(sign(ctx.request(), body));
                case "GET addresses" ->
                    forward(ctx, route, body).compose(book -> onLoop(ctx, entries.withProblems(account(ctx), book)));
                case "POST addresses" ->
                    onLoop(ctx, entries.checked(account(ctx), body)).compose(entry -> forward(ctx, route, entry));
                default -> forward(ctx, route, body);
            };
        } catch (final ApiException ex) {
            fail(ctx, ex);
            return;
        }
        response.onSuccess(json -> ctx.response().end(Json.text(json))).onFailure(failure -> fail(ctx, failure));
    }

    private long account(final RoutingContext ctx) {
        return require(ctx.request()).key().account();
    }

    private static Future<ObjectNode> onLoop(final RoutingContext ctx, final CompletableFuture<ObjectNode> result) {
        return Future.fromCompletionStage(result, ctx.vertx().getOrCreateContext())
                .recover(failure -> Future.failedFuture(Failures.cause(failure)));
    }

    private static ObjectNode body(final RoutingContext ctx, final PeopleRoute route) {
        if (route.fields().isEmpty()) {
            return Json.object();
        }
        if (ctx.body().buffer() == null) {
            throw ApiError.badRequest("MALFORMED_JSON", "the body is empty: a JSON object is expected");
        }
        final ObjectNode body = Json.parseObject(ctx.body().buffer().getBytes());
        for (final Iterator<String> names = body.fieldNames(); names.hasNext(); ) {
            final String name = names.next();
            if (!route.fields().contains(name)) {
                throw ApiError.badRequest("UNKNOWN_FIELD", "unknown field " + name + ", accepted: " + route.fields());
            }
        }
        return body;
    }

    private static ObjectNode loginDisabled() {
        return Json.object().put("log_in", false).put("sign_up", false);
    }

    /** Reports the logged-in account, without calling the database or the accounts service. */
    private ObjectNode session(final HttpServerRequest request) {
        final SessionTokens.Session session = sessions.find(SessionCookie.read(request));
        final ObjectNode response = Json.object().put("logged_in", session != null);
        if (session != null) {
            response.put("account", Long.toString(session.key().account()));
        }
        return response;
    }

    /**
     * Signs a WebSocket auth message for the page, which cannot do so itself because the session cookie is HttpOnly.
     */
    private ObjectNode sign(final HttpServerRequest request, final ObjectNode body) {
        final SessionTokens.Session session = require(request);
        final String connection = body.path("connection_id").asText();
        if (!connection.matches("[0-9a-f]{32}")) {
            throw ApiError.badRequest("INVALID_CONNECTION_ID", "connection_id must be the welcome message's");
        }
        final long timestamp = System.currentTimeMillis();
        final byte[] signature = Hmac.of(
                sessions.secretOf(session.key().apiKeyId(), session.key().generation()),
                (timestamp + "\nAUTH\n" + connection + "\n").getBytes(StandardCharsets.US_ASCII));
        return Json.object()
                .put("api_key", Long.toString(session.key().apiKeyId()))
                .put("timestamp", timestamp)
                .put("signature", HexFormat.of().formatHex(signature));
    }

    private SessionTokens.Session require(final HttpServerRequest request) {
        final SessionTokens.Session session = sessions.find(SessionCookie.read(request));
        if (session == null
                || !Long.toString(session.key().account()).equals(request.getHeader(SessionCookie.ACCOUNT_HEADER))) {
            throw new ApiException(401, "SESSION_ENDED", "your session has ended: log in again");
        }
        return session;
    }

    private Future<ObjectNode> forward(final RoutingContext ctx, final PeopleRoute route, final ObjectNode body) {
        final HttpServerRequest request = ctx.request();
        final ObjectNode envelope = Json.object()
                .put("operation", route.operation())
                .put("address", ClientAddress.of(request, authenticator))
                .put("device", SessionCookie.readDevice(request))
                .put("agent", BrowserName.of(request.getHeader("User-Agent")));
        envelope.set("body", body);
        if (request.getHeader(SessionCookie.ACCOUNT_HEADER) != null) {
            putSession(envelope, require(request));
        }
        if (ctx.pathParam("id") != null) {
            envelope.put("id", ctx.pathParam("id"));
        }
        final long startNs = System.nanoTime();
        return people.call(envelope)
                .compose(response ->
                        response.has(KEY_ID) ? onceKnown(ctx, response, startNs) : Future.succeededFuture(response))
                .map(response -> finish(ctx, route, response));
    }

    /**
     * Delays the response until this gateway has seen the new session or key, so that its first use succeeds. The wait
     * is bounded and never fails the response: the key exists, and its secret is shown only once.
     */
    private Future<ObjectNode> onceKnown(final RoutingContext ctx, final ObjectNode response, final long startNs) {
        final Duration left = MAX_HOLD.minusNanos(System.nanoTime() - startNs);
        return Future.fromCompletionStage(
                        readModel.journalEnd().thenCompose(end -> readModel.query(0, end, left, view -> response)),
                        ctx.vertx().getOrCreateContext())
                .timeout(Math.max(1, left.toMillis()), TimeUnit.MILLISECONDS)
                .otherwise(response);
    }

    static void putSession(final ObjectNode request, final SessionTokens.Session session) {
        request.put("token", session.token())
                .put(KEY_ID, session.key().apiKeyId())
                .put("account", session.key().account())
                .put(GENERATION, session.key().generation());
    }

    /** Unwraps a response of the accounts service, and throws if it is a refusal. */
    static ObjectNode bodyOf(final ObjectNode response) {
        final ObjectNode body = response.withObject("/body");
        final int status = response.path("status").asInt(500);
        if (status >= 400) {
            final JsonNode error = body.path("error");
            throw new ApiException(
                    status, error.path("code").asText(), error.path("message").asText());
        }
        return body;
    }

    /** Adds the parts that derive from the master secret: the session cookie or the API key's secret. */
    private ObjectNode finish(final RoutingContext ctx, final PeopleRoute route, final ObjectNode response) {
        final ObjectNode body = bodyOf(response);
        ctx.response().setStatusCode(response.path("status").asInt());
        if (response.has("device")) {
            SessionCookie.writeDevice(ctx.request(), response.path("device").asText());
        }
        if (response.has(KEY_ID)) {
            final long id = response.path(KEY_ID).asLong();
            final int generation = (int) response.path(GENERATION).asLong();
            if (response.has("token")) {
                final long leftMs = response.path("expires_at").asLong() - System.currentTimeMillis();
                final String session =
                        sessions.text(id, generation, response.path("token").asText());
                SessionCookie.write(ctx.request(), session, TimeUnit.MILLISECONDS.toSeconds(leftMs));
            } else {
                body.put("api_key", Long.toString(id));
                body.put("secret", HexFormat.of().formatHex(sessions.secretOf(id, generation)));
            }
        } else if (route.method() == HttpMethod.DELETE && route.path().equals("/session")) {
            SessionCookie.write(ctx.request(), "", 0);
        }
        return body;
    }

    private static void fail(final RoutingContext ctx, final Throwable failure) {
        final ApiError error;
        if (failure instanceof ApiException ex) {
            error = ex.error();
        } else {
            LOGGER.error("event=people_request_failed", failure);
            error = new ApiError(500, "INTERNAL", "an internal error occurred: tell the operator the request_id");
        }
        if (error.retryAfterSeconds() > 0) {
            ctx.response().putHeader("Retry-After", Integer.toString(error.retryAfterSeconds()));
        }
        ctx.response().setStatusCode(error.status()).end(Json.text(error.toJson(ctx.get("request_id"))));
    }
}
