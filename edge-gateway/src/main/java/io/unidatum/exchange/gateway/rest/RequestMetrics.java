package io.unidatum.exchange.gateway.rest;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.unidatum.exchange.runtime.Metrics;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts answers by method and status, and how long they took. Thread safe. */
public final class RequestMetrics {
    private final Metrics metrics;
    private final Map<String, Meters> byMethod = new ConcurrentHashMap<>();
    private final Map<String, Counter> rejects = new ConcurrentHashMap<>();

    public RequestMetrics(final Metrics metrics) {
        this.metrics = metrics;
    }

    private record Meters(String method, Timer latency, Map<Integer, Counter> byStatus) {}

    void onAnswer(final String method, final int status, final long durationNs) {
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

    /** An error was answered; its codes are the gateway's own, so there are few. */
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

    /** Anybody can send any word as the method: it must not become a metric of its own. */
    private static String known(final String method) {
        return switch (method) {
            case "GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS" -> method;
            default -> "OTHER";
        };
    }
}
