package io.unidatum.exchange.cli.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends requests over kept-alive connections, many at a time, in no particular order. Thread safe. For requests whose
 * effects must come in order see {@link OrderedRestClient}.
 */
public final class RestClient implements AutoCloseable {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final long REQUEST_TIMEOUT_MS = 30_000;
    private static final int MAX_WAITING = 100_000;
    private static final long CALL_TIMEOUT_S = 60;

    private final Vertx vertx;
    private final HttpClient client;
    private final String host;
    private final int port;

    /** Creates a client that opens up to {@code connections} connections on demand. */
    public RestClient(final String host, final int port, final int connections) {
        this.host = host;
        this.port = port;
        vertx = newVertx();
        client = vertx.createHttpClient(
                new HttpClientOptions()
                        .setDefaultHost(host)
                        .setDefaultPort(port)
                        .setConnectTimeout(CONNECT_TIMEOUT_MS),
                new PoolOptions().setHttp1MaxSize(connections).setMaxWaitQueueSize(MAX_WAITING));
    }

    /** Sends a request. The future fails if the exchange is unreachable or does not respond within 30 s. */
    public CompletableFuture<RestResponse> send(final RestRequest request) {
        return client.request(options(request))
                .compose(open -> exchange(open, request))
                .toCompletionStage()
                .toCompletableFuture();
    }

    /**
     * Sends a request and waits for the response.
     *
     * @throws UserError if the exchange is unreachable or does not respond.
     */
    public RestResponse call(final RestRequest request) {
        try {
            return send(request).orTimeout(CALL_TIMEOUT_S, TimeUnit.SECONDS).join();
        } catch (final CompletionException ex) {
            throw new UserError("the exchange does not answer at http://" + host + ":" + port + " ("
                    + reason(ex.getCause()) + "): start it with 'exchange run', or set BIND_HOST and REST_PORT");
        }
    }

    /**
     * Sends a GET request and returns the response body.
     *
     * @param account the test account, or 0 for an anonymous request.
     * @throws UserError if the exchange is unreachable or returns an error.
     */
    public JsonNode get(final String path, final long account) {
        final RestResponse response = call(RestRequest.get(path, account));
        if (!response.isOk()) {
            throw new UserError("GET " + path + " was answered " + response.error());
        }
        return response.body();
    }

    @Override
    public void close() {
        client.close();
        closeQuietly(vertx);
    }

    static Vertx newVertx() {
        return Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
    }

    static void closeQuietly(final Vertx vertx) {
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(CALL_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    static RequestOptions options(final RestRequest request) {
        final RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(request.method()))
                .setURI(request.path())
                .setTimeout(REQUEST_TIMEOUT_MS);
        if (request.account() != 0) {
            options.putHeader("X-Test-Account", Long.toUnsignedString(request.account()));
        }
        if (request.idempotencyKey() != null) {
            options.putHeader("Idempotency-Key", request.idempotencyKey());
        }
        if (request.body() != null) {
            options.putHeader("Content-Type", "application/json");
        }
        return options;
    }

    /**
     * Sends the request and reads its response. This must run on the event loop; otherwise data could arrive, and be
     * lost, before the body handler is attached.
     */
    static Future<RestResponse> exchange(final HttpClientRequest open, final RestRequest request) {
        final Future<HttpClientResponse> sent =
                request.body() == null ? open.send() : open.send(request.body().toString());
        return sent.compose(response -> response.body().map(body -> toResponse(response, body)));
    }

    private static RestResponse toResponse(final HttpClientResponse response, final Buffer body) {
        final String retryAfter = response.getHeader("Retry-After");
        try {
            final JsonNode json =
                    body.length() == 0 ? JsonNodeFactory.instance.objectNode() : MAPPER.readTree(body.getBytes());
            return new RestResponse(
                    response.statusCode(), json, retryAfter == null ? 0 : Integer.parseInt(retryAfter.strip()));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    static String reason(final Throwable thrown) {
        if (thrown instanceof TimeoutException) {
            return "no answer in time";
        }
        return thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage();
    }
}
