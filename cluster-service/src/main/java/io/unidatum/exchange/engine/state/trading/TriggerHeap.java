package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.OrderFlag;

/** The waiting or standby orders of one direction, ordered by nearest price and then by id. Prices are in ticks. */
final class TriggerHeap {
    private final OrderRecords orders;
    private final OrderHeap heap;
    private final boolean rising;

    /**
     * Creates an empty heap.
     *
     * @param rising true if orders trigger at or above their price; false if they trigger at or below it.
     */
    TriggerHeap(final OrderRecords orders, final boolean rising) {
        this.orders = orders;
        this.heap = new OrderHeap(orders, OrderHeap.Kind.TRIGGERS);
        this.rising = rising;
    }

    int size() {
        return heap.size();
    }

    int get(final int index) {
        return heap.get(index);
    }

    /**
     * Adds an order, or moves it after its trigger price has changed. An order on standby is sorted by its own price
     * instead, because it waits for the opposite side of the book to reach that.
     */
    void add(final int order) {
        heap.set(
                order, key(orders.has(order, OrderFlag.STANDBY) ? orders.price(order) : orders.terms.stopTicks(order)));
    }

    void remove(final int order) {
        heap.remove(order);
    }

    /** Removes and returns the first order if a price reaches its trigger; NO_ORDER if there is none. */
    int take(final long ticks) {
        final int first = peek(ticks);
        if (first != NO_ORDER) {
            remove(first);
        }
        return first;
    }

    /** As {@link #take}, but leaves the order in the heap. */
    int peek(final long ticks) {
        return heap.firstUpTo(key(ticks));
    }

    private long key(final long ticks) {
        return rising ? ticks : -ticks;
    }
}
