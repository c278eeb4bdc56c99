package io.unidatum.exchange.ledger;

import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.sbe.common.OrderStatus;

/**
 * A batch's changes to one order: a complete row if the order was accepted in this batch, or else a delta to the stored
 * row. In a delta, 0 means unchanged for prices, quantity, status, reason and trigger time, which are never changed to
 * 0. In a complete row, 0 means that an optional term is absent.
 */
final class OrderRow {
    final long orderId;
    final boolean isNew;
    long price;
    long quantity;
    /** The amount to subtract from the stored quantity, unless a later amendment replaced the quantity. */
    long quantityTakenOff;

    long reducedQuantity;
    long stopPrice;
    long triggeredAtNs;

    /**
     * Whether to clear the order's pending flag. An order that waits for its entry order to fill is activated by an
     * amendment that resets its priority.
     */
    boolean isAwake;

    /** Whether the order has rested on the book or has closed, which clears the stored {@code awaits_book} flag. */
    boolean hasStoppedWaiting;

    /** Whether the order was triggered or taken off the book, and has neither rested nor closed since. */
    boolean awaitsBook;

    long filledQuantity;
    long filledNotional;
    long fee;
    int status;
    int cancelReason;
    long lastSequence;
    long updatedAtNs;

    long accountId;
    long instrumentId;
    long acceptedSequence;
    long createdAtNs;
    long actor;
    long requestIdHigh;
    long requestIdLow;
    long displayQuantity;
    long expireTimeNs;
    long quoteAmount;
    long trailingOffset;
    long linkedOrderId;
    int trailingRate;
    int makerRate;
    int takerRate;
    int flags;
    int side;
    int orderType;
    int timeInForce;
    int selfTradePrevention;
    String clientOrderId;
    OrderListing list = OrderListing.NONE;

    OrderRow(final long orderId, final boolean isNew) {
        this.orderId = orderId;
        this.isNew = isNew;
    }

    /** Records the sequence and time of the order's latest event. */
    OrderRow touch(final long sequence, final long timeNs) {
        lastSequence = sequence;
        updatedAtNs = timeNs;
        return this;
    }

    void stopWaiting() {
        hasStoppedWaiting = true;
        awaitsBook = false;
    }

    /** Replaces the total quantity. */
    void amendQuantity(final long newQuantity) {
        quantity = newQuantity;
        quantityTakenOff = 0;
    }

    /** Records a reduction of the total quantity by the exchange. */
    void reduce(final long takenOff) {
        reducedQuantity += takenOff;
        if (quantity == 0) {
            quantityTakenOff += takenOff;
        } else {
            quantity -= takenOff;
        }
    }

    void fill(final long fillQuantity, final long fillNotional, final long fillFee, final int statusAfter) {
        filledQuantity += fillQuantity;
        filledNotional += fillNotional;
        fee += fillFee;
        status = statusAfter;
        if (statusAfter == OrderStatus.FILLED.value()) {
            stopWaiting();
        }
    }
}
