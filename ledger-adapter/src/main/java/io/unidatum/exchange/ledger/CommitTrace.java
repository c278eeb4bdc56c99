package io.unidatum.exchange.ledger;

import io.opentelemetry.api.common.Attributes;
import io.unidatum.exchange.ledger.rows.BatchOrderRows;
import io.unidatum.exchange.runtime.trace.TraceStep;
import io.unidatum.exchange.runtime.trace.Tracing;

/** Reports a span for each traced order that PostgreSQL has committed. Thread safe. */
final class CommitTrace {
    private final Tracing tracing;

    CommitTrace(final Tracing tracing) {
        this.tracing = tracing;
    }

    /** Called after a batch commits. {@code beganNs} is the transaction's start on the monotonic clock. */
    void onCommitted(final BatchOrderRows orders, final long beganNs) {
        if (!tracing.isOn()) {
            return;
        }
        final long nowNs = System.nanoTime();
        orders.forEachCreated(order -> {
            if (tracing.isTraced(order.requestIdHigh, order.requestIdLow)) {
                tracing.recordSpan(
                        order.requestIdHigh,
                        order.requestIdLow,
                        new TraceStep(
                                "PostgreSQL",
                                false,
                                beganNs,
                                nowNs,
                                Attributes.builder()
                                        .put("order_id", Long.toUnsignedString(order.orderId))
                                        .put("sequence", order.acceptedSequence)
                                        .build()));
            }
        });
    }
}
