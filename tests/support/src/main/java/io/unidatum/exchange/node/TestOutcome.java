package io.unidatum.exchange.node;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * The response to a command, copied from egress.
 *
 * @param reason the reject reason; NONE if the command was accepted.
 * @param replayed whether this is the stored outcome of an earlier attempt.
 * @param orderId the order's id; 0 if there is no order.
 * @param status the order's status, or null.
 * @param filledQuantity the cumulative filled quantity.
 * @param fee the cumulative fee.
 * @param firstSequence the sequence of the command's first event.
 * @param lastSequence the sequence of the command's last event.
 * @param time the cluster time of execution, in ns.
 */
public record TestOutcome(
        RejectReason reason,
        boolean replayed,
        long orderId,
        OrderStatus status,
        long filledQuantity,
        long leavesQuantity,
        long fee,
        long firstSequence,
        long lastSequence,
        long time) {
    static TestOutcome of(final CommandOutcomeDecoder decoder) {
        return new TestOutcome(
                decoder.rejectReason(),
                decoder.replayed() == BooleanType.TRUE,
                decoder.orderId(),
                decoder.orderStatus(),
                decoder.filledQuantity(),
                decoder.leavesQuantity(),
                decoder.fee(),
                decoder.firstSequence(),
                decoder.lastSequence(),
                decoder.time());
    }

    /** Returns this outcome with the replayed flag cleared, as in the original response. */
    public TestOutcome asFirst() {
        return new TestOutcome(
                reason, false, orderId, status, filledQuantity, leavesQuantity, fee, firstSequence, lastSequence, time);
    }
}
