package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch's changes to one order. They apply to the stored row, or to {@link #accepted} if the order was accepted in
 * this batch. 0 means unchanged for prices, quantity, status, reason and trigger time, which are never changed to 0.
 */
public final class OrderRow {
    public final long orderId;
    public final boolean isNew;
    public long price;
    long quantity;
    /** The amount to subtract from the stored quantity, unless a later amendment replaced the quantity. */
    long quantityTakenOff;

    long reducedQuantity;
    public long stopPrice;
    public long triggeredAtNs;

    /**
     * Whether to clear the order's pending flag. An order that waits for its entry order to fill is activated by an
     * amendment that resets its priority.
     */
    public boolean isAwake;

    /** Whether the order has rested on the book or has closed, which clears the stored {@code awaits_book} flag. */
    boolean hasStoppedWaiting;

    /** Whether the order was triggered or taken off the book, and has neither rested nor closed since. */
    public boolean awaitsBook;

    long filledQuantity;
    long filledNotional;
    long fee;
    public int status;
    public int cancelReason;
    long lastSequence;
    long updatedAtNs;

    /** The terms with which a new order was accepted; null if the order is already stored. */
    public OrderSpec accepted;

    /** Whether a new order was accepted as an exit that waits for its entry. */
    public boolean wasPending;

    public long accountId;
    public long acceptedSequence;
    public long createdAtNs;
    public long actor;
    public long requestIdHigh;
    public long requestIdLow;
    public int makerRate;
    public int takerRate;

    /** Whether an earlier order of the batch lists this one; see {@link OrderGroups}. */
    boolean isMember;
    /** The later orders that this one lists. */
    List<OrderRow> members = List.of();

    OrderRow(final long orderId, final boolean isNew) {
        this.orderId = orderId;
        this.isNew = isNew;
    }

    /** Returns the terms of a new order after the batch's changes. */
    OrderSpec spec() {
        if (price == 0 && quantity == 0 && quantityTakenOff == 0 && stopPrice == 0) {
            return accepted;
        }
        return accepted.toBuilder()
                .price(price == 0 ? accepted.price() : price)
                .quantity(quantity == 0 ? accepted.quantity() - quantityTakenOff : quantity)
                .stopPrice(stopPrice == 0 ? accepted.stopPrice() : stopPrice)
                .build();
    }

    /** Returns what is stored of the state of a new order after the batch's changes. Readers derive the rest. */
    OrderState state() {
        return OrderState.builder()
                .status(OrderStatus.get((short) status))
                .cancelReason(cancelReason == 0 ? CancelReason.NULL_VAL : CancelReason.get((short) cancelReason))
                .filledQuantity(filledQuantity)
                .filledNotional(filledNotional)
                .fee(fee)
                .triggeredNs(triggeredAtNs)
                .pending(wasPending && !isAwake)
                .sequence(lastSequence)
                .updatedNs(updatedAtNs)
                .build();
    }

    /** Records the sequence and time of the order's latest event. */
    public OrderRow touch(final long sequence, final long timeNs) {
        lastSequence = sequence;
        updatedAtNs = timeNs;
        return this;
    }

    boolean isCancelledOrExpired() {
        return status == OrderStatus.CANCELLED.value() || status == OrderStatus.EXPIRED.value();
    }

    boolean isClosed() {
        return status == OrderStatus.FILLED.value() || isCancelledOrExpired();
    }

    void addMember(final OrderRow member) {
        if (members.isEmpty()) {
            members = new ArrayList<>();
        }
        members.add(member);
        member.isMember = true;
    }

    public void stopWaiting() {
        hasStoppedWaiting = true;
        awaitsBook = false;
    }

    /** Replaces the total quantity. */
    public void amendQuantity(final long newQuantity) {
        quantity = newQuantity;
        quantityTakenOff = 0;
    }

    /** Records a reduction of the total quantity by the exchange. */
    public void reduce(final long takenOff) {
        reducedQuantity += takenOff;
        if (quantity == 0) {
            quantityTakenOff += takenOff;
        } else {
            quantity -= takenOff;
        }
    }

    public void fill(final long fillQuantity, final long fillNotional, final long fillFee, final int statusAfter) {
        filledQuantity += fillQuantity;
        filledNotional += fillNotional;
        fee += fillFee;
        status = statusAfter;
        if (statusAfter == OrderStatus.FILLED.value()) {
            stopWaiting();
        }
    }
}
