package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends requests to one gateway with Vert.x, for the two things that {@link RestDriver} cannot do: limit the number of
 * connections, and keep pipelined requests in order. Thread safe.
 */
public final class VertxRestDriver implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final long REQUEST_TIMEOUT_MS = 30_000;
    private static final int MAX_WAITING = 100_000;
    private static final long CALL_TIMEOUT_S = 60;
    private static final String ADVICE = "start it with 'exchange run', or set BIND_HOST and REST_PORT";

    private final Vertx vertx;
    private final HttpClientAgent client;
    /** The one connection of an ordered driver, or null for a pooled one. */
    private final HttpClientConnection connection;

    private final String url;
    private final Function<String, RuntimeException> errors;
    // Accessed only on the event loop.
    private Future<Void> lastSent = Future.succeededFuture();

    private VertxRestDriver(
            final Vertx vertx,
            final HttpClientAgent client,
            final HttpClientConnection connection,
            final String url,
            final Function<String, RuntimeException> errors) {
        this.vertx = vertx;
        this.client = client;
        this.connection = connection;
        this.url = url;
        this.errors = errors;
    }

    /**
     * Creates a driver that sends many requests at a time, in no particular order.
     *
     * @param connections the most HTTP/1.1 connections that it opens and keeps alive.
     * @param errors creates the exception for a message to the user.
     */
    public static VertxRestDriver pooled(
            final String host, final int port, final int connections, final Function<String, RuntimeException> errors) {
        final Vertx vertx = EventLoops.newVertx();
        final HttpClientAgent client = vertx.createHttpClient(
                new HttpClientOptions()
                        .setDefaultHost(host)
                        .setDefaultPort(port)
                        .setConnectTimeout(CONNECT_TIMEOUT_MS),
                new PoolOptions().setHttp1MaxSize(connections).setMaxWaitQueueSize(MAX_WAITING));
        return new VertxRestDriver(vertx, client, null, "http://" + host + ":" + port, errors);
    }

    /**
     * Connects a driver that pipelines requests on a single HTTP/2 connection. The gateway reads them, and forwards
     * them to the cluster, in the order of the calls.
     *
     * @param errors creates the exception for a message to the user, here if the gateway cannot be reached.
     */
    public static VertxRestDriver ordered(
            final String host, final int port, final Function<String, RuntimeException> errors) {
        final String url = "http://" + host + ":" + port;
        final Vertx vertx = EventLoops.newVertx();
        final HttpClientAgent client = vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false)
                .setConnectTimeout(CONNECT_TIMEOUT_MS));
        try {
            final HttpClientConnection connection = client.connect(
                            new HttpConnectOptions().setHost(host).setPort(port))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .orTimeout(2L * CONNECT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
            return new VertxRestDriver(vertx, client, connection, url, errors);
        } catch (final CompletionException ex) {
            EventLoops.close(vertx);
            throw errors.apply("the exchange cannot be reached at " + url + " by HTTP/2 ("
                    + EventLoops.reason(ex.getCause()) + "): " + ADVICE);
        }
    }

    /**
     * Sends a request with the time of this call, so that an order ages while it waits for a connection. The future
     * fails if the exchange is unreachable or does not respond within 30 s.
     */
    public CompletableFuture<RestResponse> send(final RestRequest request) {
        final RequestOptions options = options(request.stamped()).setTimeout(REQUEST_TIMEOUT_MS);
        final Future<RestResponse> response = connection == null
                ? client.request(options).compose(open -> exchange(open, request))
                : sendInOrder(options, request);
        return response.toCompletionStage().toCompletableFuture();
    }

    /** Sends a request and waits for the response. Throws if the exchange is unreachable or does not respond. */
    public RestResponse call(final RestRequest request) {
        try {
            return send(request).orTimeout(CALL_TIMEOUT_S, TimeUnit.SECONDS).join();
        } catch (final CompletionException ex) {
            final String reason = EventLoops.reason(ex.getCause());
            throw errors.apply("the exchange does not answer at " + url + " (" + reason + "): " + ADVICE);
        }
    }

    /**
     * Sends a GET request and returns the response body. Throws if the exchange is unreachable or returns an error.
     *
     * @param account the test account, or 0 for an anonymous request.
     */
    public JsonNode get(final String path, final long account) {
        final RestResponse response = call(RestRequest.get(path, account));
        if (!response.isOk()) {
            throw errors.apply("GET " + path + " was answered " + response.error());
        }
        return response.body();
    }

    @Override
    public void close() {
        client.close();
        EventLoops.close(vertx);
    }

    /** Returns a request's method, path and headers, for a caller that chooses the connection itself. */
    public static RequestOptions options(final RestRequest request) {
        final RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(request.method()))
                .setURI(request.path());
        request.headers().forEach(header -> options.addHeader(header.name(), header.value()));
        return options;
    }

    /**
     * Sends the request's body and reads the response. This must run on the event loop; otherwise data could arrive,
     * and be lost, before the body handler is attached.
     */
    public static Future<RestResponse> exchange(final HttpClientRequest open, final RestRequest request) {
        final String text = request.text();
        final Future<HttpClientResponse> sent = text == null || text.isEmpty() ? open.send() : open.send(text);
        return sent.compose(response -> response.body()
                .map(body ->
                        RestResponse.parse(response.statusCode(), body.getBytes(), response.getHeader("Retry-After"))));
    }

    private Future<RestResponse> sendInOrder(final RequestOptions options, final RestRequest request) {
        final Promise<RestResponse> response = Promise.promise();
        vertx.runOnContext(ignored -> lastSent = lastSent.transform(before -> connection.request(options))
                .<Void>map(open -> {
                    exchange(open, request).onComplete(response);
                    return null;
                })
                .onFailure(response::fail));
        return response.future();
    }
}
