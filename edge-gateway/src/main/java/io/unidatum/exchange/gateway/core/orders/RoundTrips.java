package io.unidatum.exchange.gateway.core.orders;

import io.micrometer.core.instrument.Timer;
import io.opentelemetry.api.common.Attributes;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.trace.TraceStep;
import io.unidatum.exchange.runtime.trace.Tracing;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.concurrent.TimeUnit;

/** Records the round-trip latency of cluster commands, and emits spans for traced ones. Thread safe. */
public final class RoundTrips {
    private final Timer timer;
    private final Tracing tracing;

    public RoundTrips(final Metrics metrics, final Tracing tracing) {
        this.timer = metrics.latency(
                "exchange_gateway_command_seconds",
                "From sending a REST or WebSocket client's command to the cluster until its outcome");
        this.tracing = tracing;
    }

    boolean isTracing() {
        return tracing.isOn();
    }

    void onOutcome(final CommandOutcomeDecoder outcome, final long sentNs) {
        final long nowNs = System.nanoTime();
        timer.record(nowNs - sentNs, TimeUnit.NANOSECONDS);
        final long high = outcome.requestIdHigh();
        final long low = outcome.requestIdLow();
        if (tracing.isTraced(high, low)) {
            tracing.recordSpan(
                    high,
                    low,
                    new TraceStep(
                            "cluster",
                            false,
                            sentNs,
                            nowNs,
                            Attributes.builder()
                                    .put("outcome", outcome.rejectReason().name())
                                    .put("order_id", Long.toUnsignedString(outcome.orderId()))
                                    .put("last_sequence", outcome.lastSequence())
                                    .build()));
        }
    }
}
