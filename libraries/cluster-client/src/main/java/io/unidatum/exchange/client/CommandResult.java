package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * A command's outcome as an immutable value; the fields are those of the message {@code CommandOutcome}.
 *
 * @param rejectReason NONE if it was accepted.
 * @param orderStatus NULL_VAL unless an order command was accepted.
 * @param cancelReason NULL_VAL unless the order is cancelled.
 * @param replayed true if this is the cached outcome of an earlier attempt.
 * @param orderId 0 if none.
 * @param filledQuantity filled over the order's life, 10<sup>-8</sup> base.
 * @param leavesQuantity still open, 10<sup>-8</sup> base. For a mass cancel, the number of orders that are left to its
 *     slices.
 * @param filledNotional over the order's life, 10<sup>-8</sup> quote.
 * @param fee charged so far, 10<sup>-8</sup> quote.
 * @param firstSequence first event of the command, 0 if none.
 * @param lastSequence last event of the command, 0 if none.
 * @param time cluster time at which it was executed, ns.
 */
public record CommandResult(
        long requestIdHigh,
        long requestIdLow,
        long account,
        int commandTemplateId,
        RejectReason rejectReason,
        OrderStatus orderStatus,
        CancelReason cancelReason,
        boolean replayed,
        long orderId,
        long filledQuantity,
        long leavesQuantity,
        long filledNotional,
        long fee,
        long firstSequence,
        long lastSequence,
        long time) {

    public static CommandResult of(final CommandOutcomeDecoder outcome) {
        return new CommandResult(
                outcome.requestIdHigh(),
                outcome.requestIdLow(),
                outcome.account(),
                outcome.commandTemplateId(),
                outcome.rejectReason(),
                outcome.orderStatus(),
                outcome.cancelReason(),
                outcome.replayed() == BooleanType.TRUE,
                outcome.orderId(),
                outcome.filledQuantity(),
                outcome.leavesQuantity(),
                outcome.filledNotional(),
                outcome.fee(),
                outcome.firstSequence(),
                outcome.lastSequence(),
                outcome.time());
    }

    /** Whether the command was accepted and committed. */
    public boolean accepted() {
        return rejectReason == RejectReason.NONE;
    }
}
