package io.unidatum.exchange.engine.state;

/**
 * An instrument's orders that have an expiry time. The first of them stands for all in {@link Deadlines}, so a mass
 * expiry can tell which instruments it affects without visiting their orders.
 */
public final class Expiries implements Timed {
    public final DeadlineHeap<EngineOrder> orders = new DeadlineHeap<>(() -> {});

    private int heapIndex = NOT_TIMED;

    /** The order that expires first; null if there is none. */
    public EngineOrder first() {
        return (EngineOrder) orders.first();
    }

    /** Makes orders of different instruments that have the same expiry time expire in ascending order of id. */
    @Override
    public long timedId() {
        return first().id;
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
