package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Whether the state machine would accept an order, and on which terms: the fields of the message {@code OrderTested}.
 *
 * @param rejectReason NONE if it would be accepted; otherwise the other fields are 0.
 */
public record OrderVerdict(
        RejectReason rejectReason,
        long lastSequence,
        long price,
        long quantity,
        long stopPrice,
        long hold,
        long exitHold) {
    public static OrderVerdict of(final OrderTestedDecoder tested) {
        return new OrderVerdict(
                RejectReason.NONE,
                tested.lastSequence(),
                tested.price(),
                tested.quantity(),
                tested.stopPrice(),
                tested.hold(),
                tested.exitHold());
    }

    public static OrderVerdict rejected(final RejectReason reason) {
        return new OrderVerdict(reason, 0, 0, 0, 0, 0, 0);
    }
}
