package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.ops.health.HealthReport;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Serves {@code /health} for operators, load balancers and alerts. Thread safe.
 *
 * @param reports a non-blocking, thread-safe supplier of the current report.
 * @param isPublic whether to redact every report. Otherwise only proxied requests get the redacted one.
 */
public record HealthEndpoint(Supplier<HealthReport> reports, boolean isPublic) {
    private static final int RETRY_AFTER_SECONDS = 2;

    CompletableFuture<Reply> health(final ApiRequest request) {
        final HealthReport report = reports.get();
        final ObjectNode json = isPublic || request.cameThroughProxy() ? report.publicJson() : report.json();
        final Reply reply = report.serving() ? Reply.ok(json) : new Reply(503, json, false, RETRY_AFTER_SECONDS);
        return CompletableFuture.completedFuture(reply);
    }
}
