package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.ops.health.HealthReport;
import io.unidatum.exchange.runtime.Metrics;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Supplier;

/**
 * Serves {@code /health}, {@code /metrics} and the operator page on an internal plaintext port. It is used when the
 * public REST port has TLS, and therefore hides the metrics.
 *
 * @param reports a non-blocking, thread-safe supplier of the current report.
 * @param pages handles all other paths.
 */
public record InternalEndpoints(
        Vertx vertx, Supplier<HealthReport> reports, RequestMetrics metrics, Handler<HttpServerRequest> pages)
        implements Handler<HttpServerRequest> {
    @Override
    public void handle(final HttpServerRequest request) {
        switch (request.path()) {
            case "/health" -> {
                final HealthReport report = reports.get();
                request.response()
                        .setStatusCode(report.serving() ? 200 : 503)
                        .putHeader("Content-Type", "application/json")
                        .end(Json.text(report.json()));
            }
            case "/metrics" ->
                vertx.executeBlocking(metrics::scrape)
                        .onSuccess(text -> request.response()
                                .putHeader("Content-Type", Metrics.CONTENT_TYPE)
                                .end(text))
                        .onFailure(
                                failure -> request.response().setStatusCode(500).end());
            default -> pages.handle(request);
        }
    }
}
