package io.unidatum.exchange.drills.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** An account's signed REST requests. Thread safe. */
record Customer(RestApi api, ApiKey key) {
    private static final Duration WRITE_PATIENCE = Duration.ofMillis(400);
    private static final Duration READ_PATIENCE = Duration.ofSeconds(2);
    private static final Duration SET_UP_PATIENCE = Duration.ofSeconds(15);
    private static final long POLL_MS = 400;

    RestApi.Answer post(final String path, final ObjectNode body, final String idempotencyKey)
            throws IOException, InterruptedException {
        return api.send(
                new RestApi.Request(HttpMethod.POST, path, body.toString(), key, idempotencyKey), WRITE_PATIENCE);
    }

    /** Sends a request that must succeed. It has no idempotency key, so a slow response does not cause a retry. */
    JsonNode call(final HttpMethod method, final String path, final String body)
            throws IOException, InterruptedException {
        return api.call(new RestApi.Request(method, path, body, key, null), SET_UP_PATIENCE);
    }

    JsonNode get(final String path) throws IOException, InterruptedException {
        return api.call(new RestApi.Request(HttpMethod.GET, path, "", key, null), READ_PATIENCE);
    }

    /** Reads every page of a list such as {@code /account/fills}. */
    List<JsonNode> list(final String path) throws IOException, InterruptedException {
        final List<JsonNode> rows = new ArrayList<>();
        String query = "?limit=100";
        while (query != null) {
            final JsonNode page = get(path + query);
            if (page.hasNonNull("warning")) {
                throw new IOException(path + " may be incomplete: " + page.get("warning"));
            }
            rows(path, page).forEach(rows::add);
            query = page.hasNonNull("next_before")
                    ? "?limit=100&before=" + page.get("next_before").asText()
                    : null;
        }
        return rows;
    }

    /** Returns the orders that an activity has placed. */
    List<JsonNode> orders(final String activity) throws IOException, InterruptedException {
        return list("/orders").stream()
                .filter(order -> order.path("client_order_id").asText().startsWith(activity + "-"))
                .toList();
    }

    BigDecimal balance(final String asset) throws IOException, InterruptedException {
        for (final JsonNode balance : get("/account/balance").required("balances")) {
            if (balance.path("asset").asText().equals(asset)) {
                return new BigDecimal(balance.path("total").asText());
            }
        }
        return BigDecimal.ZERO;
    }

    /** Polls the newest rows of a list until the one whose field has the given value has reached a status. */
    void awaitStatus(final String path, final String field, final String value, final String status)
            throws InterruptedException, TimeoutException {
        final long deadlineNs = System.nanoTime() + Activity.COMPLETION_TIMEOUT.toNanos();
        String lastSeen = "not listed";
        while (System.nanoTime() - deadlineNs < 0) {
            Thread.sleep(POLL_MS);
            try {
                for (final JsonNode row : rows(path, get(path + "?limit=3"))) {
                    if (row.path(field).asText().equals(value)) {
                        if (row.path("status").asText().equals(status)) {
                            return;
                        }
                        lastSeen = row.toString();
                    }
                }
            } catch (final IOException ex) {
                lastSeen = ex.getMessage();
            }
        }
        throw new TimeoutException(value + " is not " + status + ": " + lastSeen);
    }

    /** Returns one field of each row. */
    static List<String> column(final List<JsonNode> rows, final String field) {
        return rows.stream().map(row -> row.required(field).asText()).toList();
    }

    static List<JsonNode> withStatus(final List<JsonNode> rows, final String status) {
        return rows.stream()
                .filter(row -> row.path("status").asText().equals(status))
                .toList();
    }

    private static JsonNode rows(final String path, final JsonNode page) {
        return page.required(path.substring(path.lastIndexOf('/') + 1));
    }
}
