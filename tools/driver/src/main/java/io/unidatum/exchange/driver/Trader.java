package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A REST client for one test account in development mode. Thread safe. */
public final class Trader {
    /**
     * A REST response.
     *
     * @param body the JSON body, or a {@code NullNode} if it is empty.
     */
    public record Response(int status, JsonNode body) {
        /** Returns a field's text, or an empty string if it is absent. */
        public String text(final String field) {
            return body.path(field).asText();
        }

        /** Returns the error code, or an empty string if the response is not an error. */
        public String errorCode() {
            return body.path("error").path("code").asText();
        }
    }

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final HttpClient http;
    private final String base;
    private final long account;

    public Trader(final HttpClient http, final String host, final int restPort, final long account) {
        this.http = http;
        this.base = "http://" + host + ":" + restPort;
        this.account = account;
    }

    public long account() {
        return account;
    }

    /** The JSON of a limit order, good till cancelled; callers may add to it. */
    public static ObjectNode limit(final String symbol, final String side, final String quantity, final String price) {
        return MAPPER.createObjectNode()
                .put("symbol", symbol)
                .put("side", side)
                .put("type", "limit")
                .put("quantity", quantity)
                .put("price", price);
    }

    /** Places an order and waits for the response. */
    public Response place(final ObjectNode order) {
        return send(request("/api/v1/orders").POST(body(order)).build());
    }

    /** Places an order on a logical connection and waits for the response. */
    public Response place(final ObjectNode order, final long connectionId) {
        return send(request("/api/v1/orders")
                .header("X-Connection-Id", Long.toString(connectionId))
                .POST(body(order))
                .build());
    }

    /** Cancels an order and waits for the response. */
    public Response cancel(final String orderId) {
        return send(request("/api/v1/orders/" + orderId).DELETE().build());
    }

    /** Cancels all of the account's orders without waiting for the response. */
    public CompletableFuture<Response> cancelAllAsync() {
        return sendAsync(request("/api/v1/orders?all=true").DELETE().build());
    }

    public Response get(final String path) {
        return send(request(path).GET().build());
    }

    /** Posts JSON with an idempotency key, so that the request can be retried safely. */
    public Response post(final String path, final ObjectNode json, final String idempotencyKey) {
        return send(request(path)
                .header("Idempotency-Key", idempotencyKey)
                .POST(body(json))
                .build());
    }

    private HttpRequest.Builder request(final String path) {
        return HttpRequest.newBuilder(URI.create(base + path))
                .timeout(TIMEOUT)
                .header("X-Test-Account", Long.toString(account))
                .header("Content-Type", "application/json");
    }

    private static HttpRequest.BodyPublisher body(final ObjectNode json) {
        return HttpRequest.BodyPublishers.ofString(json.toString());
    }

    private Response send(final HttpRequest request) {
        try {
            return toResponse(http.send(request, HttpResponse.BodyHandlers.ofString()));
        } catch (final IOException ex) {
            throw new UncheckedIOException(request + ": " + ex, ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    private CompletableFuture<Response> sendAsync(final HttpRequest request) {
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(Trader::toResponse);
    }

    private static Response toResponse(final HttpResponse<String> response) {
        try {
            final String body = response.body();
            return new Response(response.statusCode(), body.isEmpty() ? MAPPER.nullNode() : MAPPER.readTree(body));
        } catch (final IOException ex) {
            throw new UncheckedIOException("not JSON: " + response.body(), ex);
        }
    }
}
