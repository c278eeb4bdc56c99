package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/** The result of a command. It has a fixed size, so that it can be stored for retries. */
final class Outcome {
    /** Set only by TestOrder, whose outcome is not stored. */
    final TestedTerms tested = new TestedTerms();

    int rejectReason;
    short orderStatus;
    short cancelReason;
    long orderId;
    long filledQuantity;
    long leavesQuantity;
    long filledNotional;
    long fee;
    long firstSequence;
    long lastSequence;
    long time;

    /** Whether this is the stored outcome of an earlier copy of the command. */
    boolean isReplayed;

    /** Clears the result of the previous command. */
    void reset(final long now) {
        rejectReason = RejectReason.NONE.value();
        orderStatus = OrderStatus.NULL_VAL.value();
        cancelReason = CancelReason.NULL_VAL.value();
        orderId = 0;
        filledQuantity = 0;
        leavesQuantity = 0;
        filledNotional = 0;
        fee = 0;
        firstSequence = 0;
        lastSequence = 0;
        time = now;
        isReplayed = false;
    }

    void reject(final RejectReason reason) {
        rejectReason = reason.value();
    }

    /** Copies the state of an open or filled order. */
    void order(final EngineOrder order, final OrderStatus status) {
        orderStatus = status.value();
        orderId = order.id;
        filledQuantity = order.filledQuantity();
        leavesQuantity = order.leavesQuantity();
        filledNotional = order.filledNotional();
        fee = order.netFee();
    }

    /** Sets the fields of a {@link io.unidatum.exchange.protocol.QuoteSummary}. */
    void quotes(
            final long firstOrderId,
            final long keptLevels,
            final long skippedLevels,
            final long priorSequence,
            final RejectReason refusal) {
        orderId = firstOrderId;
        filledQuantity = keptLevels;
        leavesQuantity = skippedLevels;
        filledNotional = priorSequence;
        fee = refusal.value();
    }

    /** Copies the state of an order whose remaining quantity has just been cancelled. */
    void cancelledOrder(final EngineOrder order, final CancelReason reason) {
        order(order, reason == CancelReason.EXPIRED ? OrderStatus.EXPIRED : OrderStatus.CANCELLED);
        leavesQuantity = 0;
        cancelReason = reason.value();
    }
}
