package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.OrderFlag;
import java.util.Arrays;

/**
 * A heap of waiting orders of one direction, ordered by nearest trigger price and then by id. Orders store their heap
 * index, so any of them can be moved or removed in logarithmic time. Allocates only to resize.
 */
final class TriggerHeap {
    private static final int INITIAL_CAPACITY = 16;

    /**
     * The capacity above which the heap shrinks as it empties. Without shrinking, every instrument would keep the
     * memory that it needed at its peak.
     */
    private static final int RETAINED_CAPACITY = 4096;

    private final boolean rising;
    private EngineOrder[] orders = new EngineOrder[0];
    private int size;

    /**
     * Creates an empty heap.
     *
     * @param rising true if orders trigger at or above their price; false if they trigger at or below it.
     */
    TriggerHeap(final boolean rising) {
        this.rising = rising;
    }

    int size() {
        return size;
    }

    EngineOrder get(final int index) {
        return orders[index];
    }

    void add(final EngineOrder order) {
        if (size == orders.length) {
            orders = Arrays.copyOf(orders, Math.max(INITIAL_CAPACITY, size * 2));
        }
        siftUp(size++, order);
    }

    void remove(final EngineOrder order) {
        final int index = order.triggerIndex;
        order.triggerIndex = EngineOrder.NOT_TIMED;
        final EngineOrder last = orders[--size];
        orders[size] = null;
        if (last != order) {
            place(index, last);
        }
        if (orders.length > RETAINED_CAPACITY && size < orders.length / 4) {
            orders = Arrays.copyOf(orders, orders.length / 2);
        }
    }

    /** Restores the heap order after an order's trigger price has changed. */
    void move(final EngineOrder order) {
        place(order.triggerIndex, order);
    }

    /** Removes and returns the first order if a price reaches its trigger; null if there is none. */
    EngineOrder take(final long ticks) {
        final EngineOrder first = peek(ticks);
        if (first != null) {
            remove(first);
        }
        return first;
    }

    /** As {@link #take}, but leaves the order in the heap. */
    EngineOrder peek(final long ticks) {
        return size != 0 && isReached(orders[0], ticks) ? orders[0] : null;
    }

    boolean isReached(final EngineOrder order, final long ticks) {
        return rising ? level(order) <= ticks : level(order) >= ticks;
    }

    private void place(final int index, final EngineOrder order) {
        if (!siftUp(index, order)) {
            siftDown(index, order);
        }
    }

    /** Sifts an order up from an index and returns whether it moved. */
    private boolean siftUp(final int start, final EngineOrder order) {
        int index = start;
        while (index > 0) {
            final int parent = (index - 1) >>> 1;
            if (!isBefore(order, orders[parent])) {
                break;
            }
            put(index, orders[parent]);
            index = parent;
        }
        put(index, order);
        return index != start;
    }

    private void siftDown(final int start, final EngineOrder order) {
        int index = start;
        int child = 2 * index + 1;
        while (child < size) {
            if (child + 1 < size && isBefore(orders[child + 1], orders[child])) {
                child++;
            }
            if (isBefore(order, orders[child])) {
                break;
            }
            put(index, orders[child]);
            index = child;
            child = 2 * index + 1;
        }
        put(index, order);
    }

    private void put(final int index, final EngineOrder order) {
        orders[index] = order;
        order.triggerIndex = index;
    }

    private boolean isBefore(final EngineOrder a, final EngineOrder b) {
        if (level(a) != level(b)) {
            return rising == level(a) < level(b);
        }
        return a.id < b.id;
    }

    /**
     * Returns the price by which an order is sorted. This is its trigger price, except for an order on standby, which
     * waits for the opposite side of the book to reach the order's own price.
     */
    private static long level(final EngineOrder order) {
        return order.has(OrderFlag.STANDBY) ? order.price() : order.stopTicks;
    }
}
