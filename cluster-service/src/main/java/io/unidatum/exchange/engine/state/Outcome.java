package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/** The result of a command. It has a fixed size, so that it can be stored for retries. */
public final class Outcome {
    private static final int NOT_REJECTED = RejectReason.NONE.value();
    private static final short NO_STATUS = OrderStatus.NULL_VAL.value();
    private static final short NO_CANCEL_REASON = CancelReason.NULL_VAL.value();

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
        rejectReason = NOT_REJECTED;
        orderStatus = NO_STATUS;
        cancelReason = NO_CANCEL_REASON;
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
    public void order(
            final OrderRecords orders, final int order, final Instrument instrument, final OrderStatus status) {
        orderStatus = status.value();
        orderId = orders.id(order);
        leavesQuantity = instrument.quantity(orders.leaves(order));
        if (orders.hasExtras(order)) {
            fills(orders.extras, order, instrument);
        } else {
            filledQuantity = 0;
            filledNotional = 0;
            fee = 0;
        }
    }

    /** Copies the state of an order that stays open. */
    public void openOrder(final OrderRecords orders, final int order, final Instrument instrument) {
        order(orders, order, instrument, orders.openStatus(order));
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
    public void cancelledOrder(
            final OrderRecords orders, final int order, final Instrument instrument, final CancelReason reason) {
        order(orders, order, instrument, reason == CancelReason.EXPIRED ? OrderStatus.EXPIRED : OrderStatus.CANCELLED);
        leavesQuantity = 0;
        cancelReason = reason.value();
    }

    private void fills(final OrderExtras extras, final int order, final Instrument instrument) {
        filledQuantity = instrument.quantity(extras.filledLots(order));
        filledNotional = extras.filledNotional(order);
        fee = extras.netFee(order);
    }
}
