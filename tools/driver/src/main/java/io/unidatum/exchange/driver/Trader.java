package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The REST requests of one test account in development mode. Thread safe. */
public final class Trader {
    private static final String ORDERS = "/api/v1/orders";
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final RestDriver rest;
    private final long account;

    public Trader(final HttpClient http, final String host, final int restPort, final long account) {
        this.rest = new RestDriver(http, host, restPort, TIMEOUT);
        this.account = account;
    }

    public long account() {
        return account;
    }

    /** The JSON of a limit order, good till cancelled; callers may add to it. */
    public static ObjectNode limit(final String symbol, final String side, final String quantity, final String price) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("symbol", symbol)
                .put("side", side)
                .put("type", "limit")
                .put("quantity", quantity)
                .put("price", price);
    }

    /** Places an order and waits for the response. */
    public RestResponse place(final ObjectNode order) {
        return rest.call(request("POST", ORDERS, order.toString()));
    }

    /** Places an order on a logical connection and waits for the response. */
    public RestResponse place(final ObjectNode order, final long connectionId) {
        return rest.call(
                request("POST", ORDERS, order.toString()).with("X-Connection-Id", Long.toString(connectionId)));
    }

    /** Cancels an order and waits for the response. */
    public RestResponse cancel(final String orderId) {
        return rest.call(request("DELETE", ORDERS + "/" + orderId, null));
    }

    /** Cancels all of the account's orders without waiting for the response. */
    public CompletableFuture<RestResponse> cancelAllAsync() {
        return rest.send(request("DELETE", ORDERS + "?all=true", null));
    }

    public RestResponse get(final String path) {
        return rest.call(request("GET", path, null));
    }

    /** Posts JSON with an idempotency key, so that the request can be retried safely. */
    public RestResponse post(final String path, final ObjectNode json, final String idempotencyKey) {
        return rest.call(request("POST", path, json.toString()).withIdempotencyKey(idempotencyKey));
    }

    private RestRequest request(final String method, final String path, final String text) {
        return RestRequest.of(method, path, text).as(account).withJsonType().stamped();
    }
}
