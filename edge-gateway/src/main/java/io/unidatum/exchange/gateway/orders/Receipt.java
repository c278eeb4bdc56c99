package io.unidatum.exchange.gateway.orders;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * What the cluster says of a command that it has carried out or refused. Immutable.
 *
 * @param id of the order or withdrawal, 0 if none.
 * @param rejectReason NONE if it was accepted.
 * @param replayed true if it repeats the outcome of an earlier sending.
 * @param events number of those that it caused.
 * @param sequence of the last of them, 0 if none.
 * @param timeNs cluster time at which it was carried out, ns.
 */
public record Receipt(long id, RejectReason rejectReason, boolean replayed, long events, long sequence, long timeNs) {
    static Receipt of(final CommandResult result) {
        return new Receipt(
                result.orderId(),
                result.rejectReason(),
                result.replayed(),
                result.lastSequence() == 0 ? 0 : result.lastSequence() - result.firstSequence() + 1,
                result.lastSequence(),
                result.time());
    }

    /** Of the first of its events. */
    public long firstSequence() {
        return sequence - events + 1;
    }

    public boolean accepted() {
        return rejectReason == RejectReason.NONE;
    }
}
