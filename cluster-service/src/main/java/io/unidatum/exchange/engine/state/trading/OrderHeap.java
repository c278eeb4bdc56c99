package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.engine.state.trading.SpecialTermRecords.NO_INDEX;

import java.util.Arrays;

/**
 * A min-heap of orders, by a key and then by id. Orders store their index in it, so any of them can be moved or removed
 * in logarithmic time. Allocates only to resize.
 */
final class OrderHeap {
    /** An order can be in one heap of each kind. */
    enum Kind {
        TRIGGERS,
        EXPIRIES
    }

    private static final int INITIAL_CAPACITY = 16;

    /**
     * The capacity above which the heap shrinks as it empties. Without shrinking, every instrument would keep the
     * memory that it needed at its peak.
     */
    private static final int RETAINED_CAPACITY = 4096;

    private final OrderRecords orders;
    private final Kind kind;
    private int[] members = new int[0];
    private long[] keys = new long[0];
    private int size;

    OrderHeap(final OrderRecords orders, final Kind kind) {
        this.orders = orders;
        this.kind = kind;
    }

    int size() {
        return size;
    }

    /** Returns the order at an index. The first has the lowest key; the others are in no particular order. */
    int get(final int index) {
        return members[index];
    }

    /** The key of the first order. The heap must not be empty. */
    long firstKey() {
        return keys[0];
    }

    /** Returns the first order if its key is at most the given one, and otherwise NO_ORDER. */
    int firstUpTo(final long key) {
        return size != 0 && keys[0] <= key ? members[0] : NO_ORDER;
    }

    /** Adds an order, or changes its key. */
    void set(final int order, final long key) {
        final int index = indexOf(order);
        if (index != NO_INDEX) {
            place(index, order, key);
            return;
        }
        if (size == members.length) {
            resize(Math.max(INITIAL_CAPACITY, size * 2));
        }
        siftUp(size++, order, key);
    }

    /** Removes an order if it is present. */
    void remove(final int order) {
        final int index = indexOf(order);
        if (index == NO_INDEX) {
            return;
        }
        setIndex(order, NO_INDEX);
        if (index < --size) {
            place(index, members[size], keys[size]);
        }
        if (members.length > RETAINED_CAPACITY && size < members.length / 4) {
            resize(members.length / 2);
        }
    }

    private void resize(final int capacity) {
        members = Arrays.copyOf(members, capacity);
        keys = Arrays.copyOf(keys, capacity);
    }

    private void place(final int index, final int order, final long key) {
        if (!siftUp(index, order, key)) {
            siftDown(index, order, key);
        }
    }

    /** Sifts an order up from an index and returns whether it moved. */
    private boolean siftUp(final int start, final int order, final long key) {
        int index = start;
        while (index > 0) {
            final int parent = (index - 1) >>> 1;
            if (!isBefore(order, key, parent)) {
                break;
            }
            put(index, members[parent], keys[parent]);
            index = parent;
        }
        put(index, order, key);
        return index != start;
    }

    private void siftDown(final int start, final int order, final long key) {
        int index = start;
        for (int child = 2 * index + 1; child < size; child = 2 * index + 1) {
            if (child + 1 < size && isBefore(members[child + 1], keys[child + 1], child)) {
                child++;
            }
            if (isBefore(order, key, child)) {
                break;
            }
            put(index, members[child], keys[child]);
            index = child;
        }
        put(index, order, key);
    }

    private boolean isBefore(final int order, final long key, final int index) {
        return key != keys[index] ? key < keys[index] : orders.id(order) < orders.id(members[index]);
    }

    private void put(final int index, final int order, final long key) {
        members[index] = order;
        keys[index] = key;
        setIndex(order, index);
    }

    private int indexOf(final int order) {
        return kind == Kind.TRIGGERS ? orders.terms.triggerIndex(order) : orders.terms.expiryIndex(order);
    }

    private void setIndex(final int order, final int index) {
        if (kind == Kind.TRIGGERS) {
            orders.terms.triggerIndex(order, index);
        } else {
            orders.terms.expiryIndex(order, index);
        }
    }
}
