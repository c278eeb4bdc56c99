package io.unidatum.exchange.ledger;

import io.opentelemetry.api.common.Attributes;
import io.unidatum.exchange.runtime.trace.Step;
import io.unidatum.exchange.runtime.trace.Tracing;

/** Tells of traced orders whose rows PostgreSQL has committed. Thread safe. */
final class CommitTrace {
    private final Tracing tracing;

    CommitTrace(final Tracing tracing) {
        this.tracing = tracing;
    }

    /** A batch is committed whose transaction began at a time of the monotonic clock. */
    void onCommitted(final OrderRows orders, final long beganNs) {
        if (!tracing.isOn()) {
            return;
        }
        final long nowNs = System.nanoTime();
        orders.forEachCreated(order -> {
            if (tracing.isTraced(order.requestIdHigh, order.requestIdLow)) {
                tracing.tell(
                        order.requestIdHigh,
                        order.requestIdLow,
                        new Step(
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
