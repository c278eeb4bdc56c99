package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.engine.base.Timed;

/**
 * An instrument's orders that have an expiry time. The first of them stands for all in {@link Deadlines}, so a mass
 * expiry can tell which instruments it affects without visiting their orders.
 */
public final class Expiries implements Timed {
    private final OrderRecords orders;
    private final OrderHeap heap;
    private int heapIndex = NOT_TIMED;

    Expiries(final OrderRecords orders) {
        this.orders = orders;
        this.heap = new OrderHeap(orders, OrderHeap.Kind.EXPIRIES);
    }

    public int size() {
        return heap.size();
    }

    /** The order that expires first; NO_ORDER if there is none. */
    public int first() {
        return heap.firstUpTo(Deadlines.NEVER);
    }

    /** The cluster time at which the first order expires; {@link Deadlines#NEVER} if there is none. */
    public long firstTime() {
        return heap.size() == 0 ? Deadlines.NEVER : heap.firstKey();
    }

    void add(final int order) {
        heap.set(order, orders.terms.expireTime(order));
    }

    void remove(final int order) {
        heap.remove(order);
    }

    /** Makes orders of different instruments that have the same expiry time expire in ascending order of id. */
    @Override
    public long timedId() {
        return orders.id(first());
    }

    @Override
    public int heapIndex() {
        return heapIndex;
    }

    @Override
    public void heapIndex(final int index) {
        heapIndex = index;
    }
}
