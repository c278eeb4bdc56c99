package io.unidatum.exchange.gateway.protocol.rest;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.unidatum.exchange.runtime.Metrics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Records response counts by method and status, and request latencies. Thread safe. */
public final class RequestMetrics {
    private final Metrics metrics;
    private final Map<String, Meters> byMethod = new ConcurrentHashMap<>();
    private final Map<String, Counter> rejects = new ConcurrentHashMap<>();

    public RequestMetrics(final Metrics metrics) {
        this.metrics = metrics;
    }

    private record Meters(String method, Timer latency, Map<Integer, Counter> byStatus) {}

    void onResponse(final String method, final int status, final long durationNs) {
        final Meters meters = byMethod.computeIfAbsent(known(method), this::meters);
        meters.latency().record(durationNs, TimeUnit.NANOSECONDS);
        meters.byStatus()
                .computeIfAbsent(
                        status,
                        key -> metrics.counter(
                                "exchange_gateway_requests_total",
                                "REST requests answered, by method and HTTP status",
                                "method",
                                meters.method(),
                                "status",
                                key.toString()))
                .increment();
    }

    /** Counts an error response. The gateway defines the codes, so the label's cardinality is bounded. */
    void onReject(final String code) {
        rejects.computeIfAbsent(
                        code,
                        key -> metrics.counter("exchange_gateway_rejects_total", "REST errors, by code", "code", key))
                .increment();
    }

    String scrape() {
        return metrics.scrape();
    }

    private Meters meters(final String method) {
        return new Meters(
                method,
                metrics.latency("exchange_gateway_request_seconds", "Latency of a REST request", "method", method),
                new ConcurrentHashMap<>());
    }

    /** Maps unknown methods to OTHER, so that clients cannot create arbitrary metric labels. */
    private static String known(final String method) {
        return switch (method) {
            case "GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS" -> method;
            default -> "OTHER";
        };
    }
}
