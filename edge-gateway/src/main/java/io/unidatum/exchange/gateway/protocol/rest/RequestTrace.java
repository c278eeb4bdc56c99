package io.unidatum.exchange.gateway.protocol.rest;

import io.opentelemetry.api.common.Attributes;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.runtime.trace.TraceStep;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.vertx.ext.web.RoutingContext;

/**
 * Emits trace spans for requests that produced a command, from the arrival of the headers to the response. Thread safe.
 */
record RequestTrace(Tracing tracing) {
    private static final String COMMAND_ID = "command_id";

    static void onCommand(final RoutingContext ctx, final GatewayRequestId id) {
        ctx.put(COMMAND_ID, id);
    }

    void onResponse(final RoutingContext ctx, final long startNs) {
        final GatewayRequestId id = ctx.get(COMMAND_ID);
        if (id == null || !tracing.isTraced(id.high(), id.low())) {
            return;
        }
        final String route =
                ctx.currentRoute() == null ? "" : ctx.currentRoute().getPath();
        tracing.recordSpan(
                id.high(),
                id.low(),
                new TraceStep(
                        ctx.request().method().name() + " " + route,
                        true,
                        startNs,
                        System.nanoTime(),
                        Attributes.builder()
                                .put("request_id", ctx.<String>get("request_id"))
                                .put("http.response.status_code", ctx.response().getStatusCode())
                                .build()));
    }
}
