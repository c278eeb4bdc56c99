package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Origins;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.core.share.FairPool;
import io.unidatum.exchange.gateway.protocol.socket.ClientAddress;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.unidatum.exchange.gateway.settings.HttpSettings;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.unidatum.exchange.web.OwnOrigin;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The REST server of one event loop. It handles limits, headers and timeouts, and delegates to the endpoints.
 */
public final class RestVerticle extends VerticleBase {
    private static final int IDLE_SECONDS = 75;
    private static final long MARGIN_MS = 4_000;
    private static final int MAX_STREAMS = 100;
    private static final String RESERVED_SLOT = "reserved";
    private static final ApiError TOO_MANY_REQUESTS =
            new ApiError(503, "OVERLOADED", "too many requests at once: send it again", 1, null);
    /**
     * The minimum size of a response that is compressed. For smaller ones, such as order responses, compression is not
     * worth its latency.
     */
    private static final int COMPRESSED_BYTES = 1_024;

    private static final String EXPOSED_HEADERS =
            "X-Request-Id, Retry-After, RateLimit-Limit, RateLimit-Remaining, RateLimit-Reset, Idempotent-Replayed,"
                    + " Content-Disposition";

    private final HttpSettings settings;
    private final long deadlineMs;
    private final Authenticator authenticator;
    private final Endpoints endpoints;
    private final OrderRateLimit rateLimit;
    private final RestLoad load;
    private final RequestMetrics metrics;
    private final RequestTrace trace;
    private final Consumer<Router> pages;
    private Timeouts bodyTimeouts;
    private Timeouts responseTimeouts;
    private RestResponses responses;
    private HttpServer server;
    private volatile int port;

    /** Constructs a server; it starts when it is deployed. */
    public RestVerticle(
            final HttpSettings settings,
            final Authenticator authenticator,
            final Endpoints endpoints,
            final OrderRateLimit rateLimit,
            final RestLoad load,
            final RequestMetrics metrics,
            final Tracing tracing,
            final Consumer<Router> pages) {
        this.pages = pages;
        this.trace = new RequestTrace(tracing);
        this.settings = settings;
        this.deadlineMs =
                settings.limits().orderTimeout.plus(settings.limits().readWait).toMillis() + MARGIN_MS;
        this.authenticator = authenticator;
        this.endpoints = endpoints;
        this.rateLimit = rateLimit;
        this.load = load;
        this.metrics = metrics;
    }

    /** Returns the event loop that serves requests. */
    public Context loop() {
        return context;
    }

    public int port() {
        return port;
    }

    @Override
    public Future<?> start() {
        load.channels.watch(context);
        load.backlog.watchLoop(task -> context.runOnContext(done -> task.run()));
        bodyTimeouts = new Timeouts(vertx, BodyCollector.DEADLINE_MS);
        responseTimeouts = new Timeouts(vertx, deadlineMs);
        responses = new RestResponses(context, rateLimit, load, metrics);
        server = settings.tls()
                .httpServer(
                        vertx,
                        settings.serverOptions()
                                .setMaxInitialLineLength(16_384)
                                // A client order id may contain a semicolon.
                                .setUseSemicolonAsQueryParamDelimiter(false)
                                .setIdleTimeout(IDLE_SECONDS)
                                .setIdleTimeoutUnit(TimeUnit.SECONDS)
                                .setCompressionSupported(true)
                                .setCompressionLevel(1)
                                .setCompressionContentSizeThreshold(COMPRESSED_BYTES)
                                // Some clients wait a second or more for 100 Continue before sending any body.
                                .setHandle100ContinueAutomatically(true)
                                // Allow HTTP/2 without TLS too, so that concurrent requests on one connection are
                                // executed in order.
                                .setHttp2ClearTextEnabled(true)
                                .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(MAX_STREAMS)));
        server.connectionHandler(
                connection -> load.onConnection(connection, ClientAddress.isProxy(connection, authenticator)));
        server.requestHandler(router());
        return server.listen(settings.sharedAddress()).onSuccess(listening -> port = listening.actualPort());
    }

    @Override
    public Future<?> stop() {
        // Let in-flight requests finish first.
        return server == null ? Future.succeededFuture() : server.shutdown(Duration.ofSeconds(3));
    }

    private Router router() {
        final Router router = Router.router(vertx);
        router.route().handler(this::prepare);
        // Routes are tried in order. The mounted API has few, so its orders need not pass all the native ones.
        final MountedApi mounted = endpoints.mounted();
        if (mounted != null) {
            mounted.paths().forEach(path -> router.route(path).handler(ctx -> serve(ctx, mounted)));
        }
        for (final Route route : endpoints.routes()) {
            add(router, route.method(), route.path(), ctx -> serve(ctx, route));
        }
        if (!settings.tls().isPresent()) {
            add(router, HttpMethod.GET, "/metrics", this::metrics);
        }
        pages.accept(router);
        router.errorHandler(
                404,
                ctx -> responses.fail(ctx, new ApiError(404, "NOT_FOUND", "there is no such resource: see /docs")));
        router.errorHandler(
                405,
                ctx -> responses.fail(
                        ctx, new ApiError(405, "METHOD_NOT_ALLOWED", "this resource has no such method: see /docs")));
        router.errorHandler(
                400, ctx -> responses.fail(ctx, new ApiError(400, "MALFORMED_REQUEST", "the URL cannot be read")));
        router.errorHandler(500, ctx -> responses.failInternally(ctx, ctx.failure()));
        return router;
    }

    /** Registers a route. GET routes also handle HEAD. */
    private static void add(
            final Router router, final HttpMethod method, final String path, final Handler<RoutingContext> handler) {
        router.route(method, path).handler(handler);
        if (method == HttpMethod.GET) {
            router.route(HttpMethod.HEAD, path).handler(handler);
        }
    }

    private void metrics(final RoutingContext ctx) {
        vertx.executeBlocking(metrics::scrape)
                .onSuccess(text -> {
                    ctx.response().putHeader("Content-Type", Metrics.CONTENT_TYPE);
                    RestResponses.write(ctx, text.getBytes(StandardCharsets.UTF_8));
                })
                .onFailure(failure -> responses.failInternally(ctx, failure));
    }

    /** Assigns the request id, sets the security headers and checks the origin. */
    private void prepare(final RoutingContext ctx) {
        final String requestId = ResponseHeaders.requestId(ctx.request().headers());
        ctx.put("request_id", requestId);
        final long startNs = System.nanoTime();
        final HttpServerResponse response = ctx.response();
        response.endHandler(done -> {
            metrics.onResponse(ctx.request().method().name(), response.getStatusCode(), System.nanoTime() - startNs);
            trace.onResponse(ctx, startNs);
        });
        ResponseHeaders.begin(response, requestId);
        final boolean isLast = load.onRequest() || channelOf(ctx).refusal() != null;
        if (isLast && ctx.request().version() != HttpVersion.HTTP_2) {
            response.putHeader("Connection", "close");
        }
        final String origin = ctx.request().getHeader("Origin");
        if (origin == null
                || new OwnOrigin(authenticator.isDevelopmentMode())
                        .isOwn(origin, ctx.request().authority())) {
            admit(ctx);
        } else if (Origins.allow(settings.origins(), origin)) {
            response.putHeader("Access-Control-Allow-Origin", origin)
                    .putHeader("Vary", "Origin")
                    .putHeader("Access-Control-Expose-Headers", EXPOSED_HEADERS);
            if (ctx.request().method() == HttpMethod.OPTIONS) {
                response.putHeader("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE")
                        .putHeader(
                                "Access-Control-Allow-Headers",
                                "Content-Type, X-API-Key, X-Timestamp, X-Signature, X-Test-Account, X-Request-Id,"
                                        + " Idempotency-Key, X-Connection-Id, X-Client-Time, X-MBX-APIKEY")
                        .putHeader("Access-Control-Max-Age", "600")
                        .setStatusCode(204)
                        .end();
            } else {
                admit(ctx);
            }
        } else {
            // Reject foreign origins. Where no credentials are required, any web page could otherwise trade through its
            // visitor's browser.
            responses.fail(
                    ctx, new ApiError(403, "ORIGIN_NOT_ALLOWED", "web pages of this origin may not call this API"));
        }
    }

    private void admit(final RoutingContext ctx) {
        final String path = ctx.request().path();
        final ApiError refusal = load.refusal(ctx);
        if (refusal == null) {
            ctx.next();
            return;
        }
        // The clients of a mounted API expect errors in its own format.
        final MountedApi mounted = endpoints.mounted();
        if (mounted != null
                && mounted.paths().stream().anyMatch(pattern -> path.startsWith(pattern.replace("*", "")))) {
            RestResponses.useErrorsOf(mounted, ctx);
        }
        responses.fail(ctx, refusal);
    }

    private void serve(final RoutingContext ctx, final Route route) {
        final Turn turn = route.sendsCommand() && needsTurns(ctx) ? nextTurn(ctx) : Turn.NONE;
        final long notBeforeMs = channelOf(ctx).inputAge().onInput();
        serve(ctx, turn, body -> {
            final CompletableFuture<Reply> reply =
                    route.endpoint().serve(new ApiRequest(ctx, authenticator, route, body, turn, notBeforeMs));
            return route.sendsCommand() ? reply : serialiseIfLarge(ctx, reply);
        });
    }

    private CompletableFuture<Reply> serialiseIfLarge(final RoutingContext ctx, final CompletableFuture<Reply> reply) {
        final long account = ctx.get(ApiRequest.ACCOUNT, FairPool.PUBLIC);
        return reply.thenCompose(found -> found.serialiseIfLarge(endpoints.answers(), account));
    }

    private void serve(final RoutingContext ctx, final MountedApi mounted) {
        final Turn turn = needsTurns(ctx) && mounted.sendsCommand(ctx.request()) ? nextTurn(ctx) : Turn.NONE;
        RestResponses.useErrorsOf(mounted, ctx);
        final long notBeforeMs = channelOf(ctx).inputAge().onInput();
        serve(
                ctx,
                turn,
                body -> mounted.serve(ctx.request(), body, turn, notBeforeMs, id -> RequestTrace.onCommand(ctx, id)));
    }

    /**
     * HTTP/1.1 serves one request at a time anyway. A proxy may share a connection between clients, who must not hold
     * each other up.
     */
    private boolean needsTurns(final RoutingContext ctx) {
        return ctx.request().version() == HttpVersion.HTTP_2
                && !(ClientAddress.isProxy(ctx.request().connection(), authenticator)
                        && ctx.request().getHeader(ClientAddress.FORWARDED) != null);
    }

    /** The turn is taken with the headers, because those of a later request may arrive before the body. */
    private Turn nextTurn(final RoutingContext ctx) {
        return channelOf(ctx).commands().nextTurn(settings.limits().readWait);
    }

    private void serve(
            final RoutingContext ctx, final Turn turn, final Function<byte[], CompletableFuture<Reply>> endpoint) {
        final BodyCollector collector = new BodyCollector(
                bodyTimeouts,
                settings.limits().maxBodyBytes,
                body -> {
                    final ApiError refusal = tryBegin(ctx, body);
                    if (refusal != null) {
                        turn.close();
                        responses.fail(ctx, refusal);
                        return;
                    }
                    respond(ctx, turn, endpoint, body);
                },
                error -> {
                    turn.close();
                    if (ctx.request().version() != HttpVersion.HTTP_2) {
                        ctx.response().putHeader("Connection", "close");
                    }
                    responses.fail(ctx, error);
                });
        collector.collect(ctx.request());
    }

    /** Counts a request as in flight, or returns the error with which to refuse it. */
    private ApiError tryBegin(final RoutingContext ctx, final byte[] body) {
        final ApiError excessConnection = channelOf(ctx).refusal();
        if (excessConnection != null
                && RiskReducingRequests.mayInclude(ctx)
                && !RiskReducingRequests.include(ctx, body)) {
            return excessConnection;
        }
        if (load.tryBegin(settings.limits().maxRequestsInFlight)) {
            return null;
        }
        final Runnable release = RiskReducingRequests.include(ctx, body)
                ? load.tryBeginInReserve(ClientAddress.of(ctx.request(), authenticator))
                : null;
        if (release == null) {
            return TOO_MANY_REQUESTS;
        }
        ctx.put(RESERVED_SLOT, release);
        return null;
    }

    private void respond(
            final RoutingContext ctx,
            final Turn turn,
            final Function<byte[], CompletableFuture<Reply>> endpoint,
            final byte[] body) {
        final CompletableFuture<Reply> future = Failures.attempt(() -> endpoint.apply(body));
        if (future.isDone()) {
            turn.close();
            finish(ctx, future);
            return;
        }

        final boolean isOrder = RestLoad.isOrder(ctx.request());
        if (isOrder) {
            load.backlog.onRequest();
        }
        final Timeouts.Timeout timeout =
                responseTimeouts.begin(() -> future.completeExceptionally(new TimeoutException()));
        future.whenComplete((reply, failure) -> context.runOnContext(done -> {
            timeout.cancel();
            turn.close();
            if (isOrder) {
                load.backlog.onResponse(hasOutcome(failure));
                responses.onOrderServed();
            }
            finish(ctx, future);
        }));
    }

    private static boolean hasOutcome(final Throwable failure) {
        return failure == null || Failures.errorOr(failure, ApiError.INTERNAL).status() < 500;
    }

    private void finish(final RoutingContext ctx, final CompletableFuture<Reply> future) {
        load.inFlight.decrementAndGet();
        if (ctx.get(RESERVED_SLOT) instanceof Runnable release) {
            release.run();
        }
        responses.send(ctx, future);
    }

    private static ClientChannel channelOf(final RoutingContext ctx) {
        return ClientChannel.of(ctx.request().connection());
    }
}
