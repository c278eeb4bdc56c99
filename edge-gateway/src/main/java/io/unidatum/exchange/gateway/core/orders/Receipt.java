package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * The cluster's outcome of an accepted or rejected command. Immutable.
 *
 * @param id the order id or withdrawal id; 0 if there is none.
 * @param rejectReason NONE if it was accepted.
 * @param replayed true if it repeats the outcome of an earlier attempt.
 * @param events the number of events caused.
 * @param sequence the sequence of the last event, or 0 if none.
 * @param timeNs the cluster time of execution.
 * @param leaves the open quantity of an order, or the number of orders that a mass cancel has spared.
 */
public record Receipt(
        long id, RejectReason rejectReason, boolean replayed, long events, long sequence, long timeNs, long leaves) {
    static Receipt of(final CommandResult result) {
        return new Receipt(
                result.orderId(),
                result.rejectReason(),
                result.replayed(),
                result.lastSequence() == 0 ? 0 : result.lastSequence() - result.firstSequence() + 1,
                result.lastSequence(),
                result.time(),
                result.leavesQuantity());
    }

    /** Returns the sequence of the command's first event. */
    public long firstSequence() {
        return sequence - events + 1;
    }

    public boolean accepted() {
        return rejectReason == RejectReason.NONE;
    }
}
