package io.unidatum.exchange.client.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The net changes among the best orders of one side since they were last published. Does not allocate in steady state.
 * Not thread safe.
 */
public final class WindowChanges {
    /** The maximum number of pooled entries. Without a limit, every market would retain its peak memory usage. */
    private static final int MAX_FREE = 256;

    private final ArrayList<Change> touched = new ArrayList<>();
    private final ArrayDeque<Change> free = new ArrayDeque<>();
    private Long2ObjectHashMap<Change> byId = new Long2ObjectHashMap<>();

    /** Receives the orders that have changed. */
    @FunctionalInterface
    public interface Visitor {
        /** The quantity is 0 for an order that has left the window. */
        void onChange(long publicId, long price, long quantity);
    }

    private static final class Change {
        private long publicId;
        private long price;
        private long published;
        private long shown;
    }

    WindowChanges() {}

    /** The number of orders that were touched, including those whose changes cancel out. */
    public int touched() {
        return touched.size();
    }

    /** The number of orders whose quantity in the window differs from the published one. */
    public int count() {
        int count = 0;
        for (int i = 0; i < touched.size(); i++) {
            count += touched.get(i).shown == touched.get(i).published ? 0 : 1;
        }
        return count;
    }

    /** Visits the orders that {@link #count()} counts, in the order of their first change. */
    public void forEach(final Visitor visitor) {
        for (int i = 0; i < touched.size(); i++) {
            final Change change = touched.get(i);
            if (change.shown != change.published) {
                visitor.onChange(change.publicId, change.price, change.shown);
            }
        }
    }

    /** Marks the current window as published. */
    public void clear() {
        if (touched.size() > MAX_FREE) {
            byId = new Long2ObjectHashMap<>();
            touched.clear();
            touched.trimToSize();
            return;
        }
        for (int i = 0; i < touched.size(); i++) {
            byId.remove(touched.get(i).publicId);
            free.addLast(touched.get(i));
        }
        touched.clear();
    }

    void add(final RestingOrder order, final long before, final long after) {
        Change change = byId.get(order.publicId);
        if (change == null) {
            change = free.isEmpty() ? new Change() : free.removeLast();
            change.publicId = order.publicId;
            change.price = order.price;
            change.published = before;
            byId.put(order.publicId, change);
            touched.add(change);
        }
        change.shown = after;
    }
}
