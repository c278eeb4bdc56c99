package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.orders.OrderAdmission;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannel;
import io.vertx.core.Context;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the replies, downloads and errors of a REST server. Confined to the server's event loop. */
final class RestResponses {
    private static final Logger LOGGER = LoggerFactory.getLogger(RestResponses.class);
    private static final String MOUNTED_API = "mounted";

    private final Context context;
    private final OrderRateLimit rateLimit;
    private final RestLoad load;
    private final RequestMetrics metrics;
    private final RefusalPause<HttpConnection> refusals;

    RestResponses(
            final Context context, final OrderRateLimit rateLimit, final RestLoad load, final RequestMetrics metrics) {
        this.context = context;
        this.rateLimit = rateLimit;
        this.load = load;
        this.metrics = metrics;
        refusals = new RefusalPause<>(new Timeouts(context.owner(), RefusalPause.LENGTH_MS)::begin);
    }

    /** Makes the request's errors take the format of a mounted API. */
    static void useErrorsOf(final MountedApi mounted, final RoutingContext ctx) {
        ctx.put(MOUNTED_API, mounted);
    }

    /** Records that an order has passed the gateway's limits and has its result. */
    void onOrderServed() {
        refusals.onOrderServed();
    }

    /** Sends the result of an endpoint. The future must have completed. */
    void send(final RoutingContext ctx, final CompletableFuture<Reply> future) {
        if (future.isCompletedExceptionally()) {
            // Joining the future itself would fill in a stack trace for every refusal.
            final Throwable failure = future.handle((none, ex) -> ex).join();
            refuse(ctx, error(ctx, Failures.cause(failure)));
            return;
        }
        final Reply reply = future.join();
        if (reply.download() != null) {
            load.inFlight.incrementAndGet();
            begin(ctx, reply.download());
            return;
        }
        if (reply.replayed()) {
            ctx.response().putHeader("Idempotent-Replayed", "true");
        }
        final byte[] body = reply.serialised() == null ? Json.bytes(reply.body()) : reply.serialised();
        end(ctx, reply.status(), reply.retryAfterSeconds(), body);
    }

    /** A pipelining connection gets no pause, because its cancels would wait behind each refusal. */
    private void refuse(final RoutingContext ctx, final ApiError error) {
        if (error == OrderAdmission.OVERLOAD.error()
                && load.hasSpareConnections()
                && !channelOf(ctx).inputAge().isPipelined()) {
            refusals.send(ctx.request().connection(), () -> fail(ctx, error));
        } else {
            fail(ctx, error);
        }
    }

    /** Reads the first chunk before sending headers, so that an early failure gives a normal error response. */
    private void begin(final RoutingContext ctx, final Download download) {
        next(ctx, download, text -> {
            putRateLimit(ctx);
            final HttpServerResponse response = ctx.response()
                    .setChunked(true)
                    .putHeader("Content-Type", "text/csv; charset=utf-8; header=present")
                    .putHeader("Content-Disposition", "attachment; filename=\"" + download.fileName() + "\"");
            if (ctx.request().method() == HttpMethod.HEAD) {
                load.inFlight.decrementAndGet();
                response.end();
            } else {
                // If the headers went out with the first chunk, its size alone would decide on compression.
                response.writeHead();
                write(ctx, download, text);
            }
        });
    }

    private void write(final RoutingContext ctx, final Download download, final String text) {
        if (text == null) {
            load.inFlight.decrementAndGet();
            ctx.response().end();
            return;
        }
        SlicedBody.write(ctx.response(), channelOf(ctx), text.getBytes(StandardCharsets.UTF_8))
                .onSuccess(written -> next(ctx, download, following -> write(ctx, download, following)))
                .onFailure(failure -> load.inFlight.decrementAndGet());
    }

    private void next(final RoutingContext ctx, final Download download, final Consumer<String> then) {
        download.next()
                .whenComplete((text, failure) -> context.runOnContext(done -> {
                    if (failure == null) {
                        then.accept(text);
                        return;
                    }
                    load.inFlight.decrementAndGet();
                    final ApiError error = error(ctx, Failures.cause(failure));
                    if (ctx.response().headWritten()) {
                        // Reset the response, so that a truncated file does not look complete.
                        ctx.response().reset();
                    } else {
                        fail(ctx, error);
                    }
                }));
    }

    private ApiError error(final RoutingContext ctx, final Throwable failure) {
        if (failure instanceof ApiException ex) {
            return ex.error();
        }
        if (failure instanceof HttpException || failure instanceof IllegalArgumentException) {
            LOGGER.debug("event=request_unreadable path={}", ctx.request().path(), failure);
            return new ApiError(400, "MALFORMED_REQUEST", "the request cannot be read");
        }
        if (failure instanceof TimeoutException) {
            return ApiError.inDoubt(null).error();
        }
        return internal(ctx, failure);
    }

    private static ApiError internal(final RoutingContext ctx, final Throwable failure) {
        LOGGER.error("event=request_failed request_id={}", ctx.<String>get("request_id"), failure);
        return new ApiError(500, "INTERNAL", "an internal error occurred: tell the operator the request_id");
    }

    void failInternally(final RoutingContext ctx, final Throwable failure) {
        fail(ctx, internal(ctx, failure));
    }

    void fail(final RoutingContext ctx, final ApiError error) {
        metrics.onReject(error.code());
        final MountedApi mounted = ctx.get(MOUNTED_API);
        if (mounted != null) {
            final Reply refusal = mounted.refusal(error);
            end(ctx, refusal.status(), refusal.retryAfterSeconds(), Json.bytes(refusal.body()));
            return;
        }
        end(ctx, error.status(), error.retryAfterSeconds(), Json.bytes(error.toJson(ctx.get("request_id"))));
    }

    private void end(final RoutingContext ctx, final int status, final int retryAfterSeconds, final byte[] body) {
        final HttpServerResponse response = ctx.response();
        if (response.ended() || response.closed()) {
            return;
        }
        putRateLimit(ctx);
        if (retryAfterSeconds > 0) {
            response.putHeader("Retry-After", Integer.toString(retryAfterSeconds));
        }
        if (status == 401) {
            response.putHeader("WWW-Authenticate", "HMAC-SHA256");
        }
        response.setStatusCode(status);
        if (LOGGER.isDebugEnabled()) {
            LOGGER.debug(
                    "event=request method={} path={} status={} request_id={}",
                    ctx.request().method(),
                    ctx.request().path(),
                    status,
                    ctx.<String>get("request_id"));
        }
        write(ctx, body);
    }

    /** Adds the order rate limit headers, for the caller's account if it is known. */
    private void putRateLimit(final RoutingContext ctx) {
        final Long account = ctx.get(ApiRequest.ACCOUNT);
        ResponseHeaders.putRateLimit(ctx.response(), rateLimit.left(account == null ? 0 : account));
    }

    /** Writes the body, except for HEAD requests, for which Vert.x would not suppress it over HTTP/2. */
    static void write(final RoutingContext ctx, final byte[] body) {
        final HttpServerResponse response =
                ctx.response().putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
        if (ctx.request().method() == HttpMethod.HEAD) {
            response.end();
        } else {
            SlicedBody.end(response, channelOf(ctx), body);
        }
    }

    private static ClientChannel channelOf(final RoutingContext ctx) {
        return ClientChannel.of(ctx.request().connection());
    }
}
