package io.unidatum.exchange.runtime.http;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A Vert.x HTTP client with the same limits as {@link BoundedHttpClient}. The JDK's client cannot take its place: it
 * rejects host names with an underscore, and cannot connect to a checked address under another name. Vert.x's own
 * timeouts restart whenever data arrives, and it does not limit the body size.
 *
 * <p>Redirects are not followed. An aborted call closes its connection. It fails with a {@link NotSentException}, an
 * {@link HttpTimeoutException}, a {@link ResponseTooLargeException}, or another {@link IOException}. Thread safe; a
 * call completes on the context that made it.
 */
public final class BoundedVertxClient {
    private static final Pattern IPV4_ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    private final Vertx vertx;
    private final HttpClient http;
    private final int maxBytes;
    private final HostLookups lookups;

    /** A complete response, whatever its status. */
    public record Response(int status, Buffer body) {}

    /** The status of a response, and its Retry-After header or null. */
    public record Status(int code, String retryAfter) {}

    /** Creates a client that limits each response body to {@code maxBytes}. */
    public BoundedVertxClient(
            final Vertx vertx, final HttpClientOptions options, final PoolOptions pool, final int maxBytes) {
        this(vertx, options, pool, maxBytes, HostLookups.SYSTEM);
    }

    BoundedVertxClient(
            final Vertx vertx,
            final HttpClientOptions options,
            final PoolOptions pool,
            final int maxBytes,
            final HostLookups lookups) {
        this.vertx = vertx;
        this.lookups = lookups;
        this.maxBytes = maxBytes;
        http = vertx.createHttpClient(options, pool);
    }

    public Future<Response> get(final String url, final Duration timeout) {
        return send(new RequestOptions().setAbsoluteURI(url), null, timeout);
    }

    /**
     * Sends a request.
     *
     * @param options the request, which must name a host and a port.
     * @param body the request body, or null if there is none.
     * @param timeout the time allowed from this call to the last byte of the response.
     */
    public Future<Response> send(final RequestOptions options, final String body, final Duration timeout) {
        return call(options, body, timeout, this::read);
    }

    /** Like {@link #send}, but returns only the status, even if the body is too long or is truncated. */
    public Future<Status> sendForStatus(final RequestOptions options, final String body, final Duration timeout) {
        return call(options, body, timeout, response -> {
            final Status status = new Status(response.statusCode(), response.getHeader("Retry-After"));
            return read(response).map(status).otherwise(status);
        });
    }

    private <T> Future<T> call(
            final RequestOptions options,
            final String body,
            final Duration timeout,
            final Function<HttpClientResponse, Future<T>> reader) {
        final long timeoutMs = Math.max(1, timeout.toMillis());
        final RequestOptions bounded = new RequestOptions(options).setFollowRedirects(false);
        if (bounded.getConnectTimeout() <= 0) {
            // An expired call must not keep its place in the pool's queue.
            bounded.setConnectTimeout(timeoutMs);
        }
        final Promise<T> outcome = Promise.promise();
        final Future<HttpClientRequest> connected = connect(bounded);
        final long timer = vertx.setTimer(timeoutMs, id -> {
            final IOException late = BoundedHttpClient.timedOut(timeout);
            if (outcome.tryFail(connected.succeeded() ? late : new NotSentException(late))) {
                connected.onSuccess(HttpClientRequest::reset);
            }
        });
        connected.onFailure(failure -> outcome.tryFail(new NotSentException(failure)));
        connected.onSuccess(request -> {
            if (!outcome.future().isComplete()) {
                // The reader is attached on the event loop, before any of the body can arrive.
                (body == null ? request.send() : request.send(body))
                        .compose(reader)
                        .onSuccess(outcome::tryComplete)
                        .onFailure(failure -> outcome.tryFail(BoundedHttpClient.asIoException(failure)));
            }
        });
        return outcome.future().andThen(result -> vertx.cancelTimer(timer));
    }

    /**
     * Resolves the host for each call. Vert.x's client would block its event loop for that, then keep the address for
     * five minutes, and so miss a pod that has restarted with a new one.
     *
     * @return a future that belongs to a Vert.x context, so that its handlers never run on the caller's own thread.
     */
    private Future<HttpClientRequest> connect(final RequestOptions options) {
        if (options.getServer() != null
                || IPV4_ADDRESS.matcher(options.getHost()).matches()) {
            return http.request(options);
        }
        return Future.fromCompletionStage(lookups.lookUp(options.getHost()), vertx.getOrCreateContext())
                .compose(address ->
                        http.request(options.setServer(ServerAddresses.literal(address, options.getPort()))));
    }

    private Future<Response> read(final HttpClientResponse response) {
        final Promise<Response> outcome = Promise.promise();
        final Buffer body = Buffer.buffer();
        response.exceptionHandler(outcome::tryFail);
        response.endHandler(end -> outcome.tryComplete(new Response(response.statusCode(), body)));
        response.handler(part -> {
            if (part.length() <= maxBytes - body.length()) {
                body.appendBuffer(part);
            } else if (outcome.tryFail(new ResponseTooLargeException(maxBytes))) {
                response.request().reset();
            }
        });
        return outcome.future();
    }
}
