package io.unidatum.exchange.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Collects the exchange's responses during a demo. Thread safe. */
final class Record {
    private static final long MAX_LATENCY_US = 120_000_000L;
    private static final int DIGITS = 3;

    record Acknowledged(String orderId, long account, String clientOrderId) {}

    private final Map<String, Acknowledged> acknowledged = new HashMap<>();
    private final Map<String, Integer> refusals = new TreeMap<>();
    private final List<RestRequest> inDoubt = new ArrayList<>();
    private final Histogram latencyUs = new Histogram(MAX_LATENCY_US, DIGITS);
    private String firstFailure = "";
    private long lastSequence;
    private int answered;
    private int duplicates;

    /** Returns the orders in a response: a single order, or both legs of a pair. */
    static List<JsonNode> ordersOf(final RestResponse response) {
        final List<JsonNode> orders = new ArrayList<>();
        response.body().path("orders").forEach(orders::add);
        return orders.isEmpty() ? List.of(response.body()) : orders;
    }

    synchronized void onResponse(final RestRequest request, final RestResponse response, final long latencyNs) {
        answered++;
        latencyUs.recordValue(Math.min(MAX_LATENCY_US, Math.max(0, latencyNs / 1_000)));
        if (response.isOk()) {
            ordersOf(response).forEach(order -> onOrder(request.account(), order));
        } else if (response.status() == RestResponse.IN_DOUBT) {
            inDoubt.add(request);
        } else {
            refusals.merge(
                    response.body().path("error").path("code").asText("HTTP " + response.status()), 1, Integer::sum);
        }
    }

    /** Records a request that failed without a response, so that its outcome is unknown. */
    synchronized void onFailure(final RestRequest request, final Throwable failure) {
        answered++;
        inDoubt.add(request);
        if (firstFailure.isEmpty()) {
            firstFailure = String.valueOf(failure.getMessage());
        }
    }

    /** Records an order that the exchange has acknowledged. */
    synchronized void onOrder(final long account, final JsonNode order) {
        final Acknowledged known = new Acknowledged(
                order.path("order_id").asText(),
                account,
                order.path("client_order_id").asText());
        lastSequence = Math.max(lastSequence, order.path("sequence").asLong());
        if (acknowledged.put(known.orderId(), known) != null) {
            duplicates++;
        }
    }

    /** Advances the highest journal sequence seen. */
    synchronized void onSequence(final long sequence) {
        lastSequence = Math.max(lastSequence, sequence);
    }

    /** Returns the acknowledged orders by order id. */
    synchronized Map<String, Acknowledged> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    synchronized int acknowledgedCount() {
        return acknowledged.size();
    }

    /** Returns the number of orders that were assigned a duplicate id. */
    synchronized int duplicates() {
        return duplicates;
    }

    synchronized List<RestRequest> inDoubt() {
        return List.copyOf(inDoubt);
    }

    /** Returns the rejection counts by error code. */
    synchronized Map<String, Integer> refusals() {
        return new TreeMap<>(refusals);
    }

    synchronized int answered() {
        return answered;
    }

    /** Returns the message of the first request failure, or an empty string. */
    synchronized String firstFailure() {
        return firstFailure;
    }

    /** Returns the highest journal sequence seen in a response. */
    synchronized long lastSequence() {
        return lastSequence;
    }

    /** Returns the latencies from each order's scheduled time to its response, in µs. */
    synchronized Histogram latencyUs() {
        return latencyUs.copy();
    }
}
