package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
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

    private int rejectReason;
    private short orderStatus;
    private short cancelReason;
    private long orderId;
    private long filledQuantity;
    private long leavesQuantity;
    private long filledNotional;
    private long fee;
    private long firstSequence;
    private long lastSequence;
    private long time;
    private boolean isReplayed;

    public int rejectReason() {
        return rejectReason;
    }

    public short orderStatus() {
        return orderStatus;
    }

    public short cancelReason() {
        return cancelReason;
    }

    public long orderId() {
        return orderId;
    }

    public void orderId(final long value) {
        orderId = value;
    }

    public long filledQuantity() {
        return filledQuantity;
    }

    public long leavesQuantity() {
        return leavesQuantity;
    }

    public void leavesQuantity(final long value) {
        leavesQuantity = value;
    }

    public long filledNotional() {
        return filledNotional;
    }

    public long fee() {
        return fee;
    }

    public long firstSequence() {
        return firstSequence;
    }

    public void firstSequence(final long value) {
        firstSequence = value;
    }

    public long lastSequence() {
        return lastSequence;
    }

    public void lastSequence(final long value) {
        lastSequence = value;
    }

    public long time() {
        return time;
    }

    public void time(final long value) {
        time = value;
    }

    /** Whether this is the stored outcome of an earlier copy of the command. */
    public boolean isReplayed() {
        return isReplayed;
    }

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

    /** Sets the encoded values of a stored outcome's three enums. */
    public void codes(final int reason, final short status, final short reasonOfCancel) {
        rejectReason = reason;
        orderStatus = status;
        cancelReason = reasonOfCancel;
    }

    /** Sets the totals of an order's fills. */
    public void fills(final long quantity, final long notional, final long netFee) {
        filledQuantity = quantity;
        filledNotional = notional;
        fee = netFee;
    }

    public void markReplayed() {
        isReplayed = true;
    }

    /** Copies the state of an open or filled order. */
    public void order(
            final OrderRecords orders, final int order, final Instrument instrument, final OrderStatus status) {
        orderStatus = status.value();
        orderId = orders.id(order);
        leavesQuantity = instrument.quantity(orders.leaves(order));
        if (orders.hasExtras(order)) {
            copyFills(orders.extras, order, instrument);
        } else {
            fills(0, 0, 0);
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

    private void copyFills(final OrderExtras extras, final int order, final Instrument instrument) {
        fills(instrument.quantity(extras.filledLots(order)), extras.filledNotional(order), extras.netFee(order));
    }
}
