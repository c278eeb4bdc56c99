package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/** The result of a command. It has a fixed size, so that it can be stored for retries. */
public final class Outcome {
    /** Set only by TestOrder, whose outcome is not stored. */
    public final TestedTerms tested = new TestedTerms();

    public int rejectReason;
    public short orderStatus;
    public short cancelReason;
    public long orderId;
    public long filledQuantity;
    public long leavesQuantity;
    public long filledNotional;
    public long fee;
    public long firstSequence;
    public long lastSequence;
    public long time;

    /** Whether this is the stored outcome of an earlier copy of the command. */
    public boolean isReplayed;

    /** Clears the result of the previous command. */
    public void reset(final long now) {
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

    public void reject(final RejectReason reason) {
        rejectReason = reason.value();
    }

    /** Copies the state of an open or filled order. */
    public void order(final OrderRecords orders, final int order, final OrderStatus status) {
        final Instrument instrument = orders.instrument(order);
        orderStatus = status.value();
        orderId = orders.id(order);
        leavesQuantity = instrument.quantity(orders.leaves(order));
        filledQuantity = instrument.quantity(orders.extras.filledLots(order));
        filledNotional = orders.extras.filledNotional(order);
        fee = orders.extras.netFee(order);
    }

    /** Sets the fields of a {@link io.unidatum.exchange.protocol.QuoteSummary}. */
    public void quotes(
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
    public void cancelledOrder(final OrderRecords orders, final int order, final CancelReason reason) {
        order(orders, order, reason == CancelReason.EXPIRED ? OrderStatus.EXPIRED : OrderStatus.CANCELLED);
        leavesQuantity = 0;
        cancelReason = reason.value();
    }
}
