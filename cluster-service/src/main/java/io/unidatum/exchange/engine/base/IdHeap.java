package io.unidatum.exchange.engine.base;

import java.util.Arrays;

/**
 * A min-heap of order ids. Unlike a sort, it takes about linear time to fill, and leaves the rest of the work to the
 * removals. Allocates only to grow.
 */
public final class IdHeap {
    private static final int INITIAL_CAPACITY = 16;

    private long[] ids = new long[INITIAL_CAPACITY];
    private int size;

    public boolean isEmpty() {
        return size == 0;
    }

    /** The lowest id. The heap must not be empty. */
    public long first() {
        return ids[0];
    }

    public void add(final long id) {
        if (size == ids.length) {
            ids = Arrays.copyOf(ids, 2 * size);
        }
        int index = size++;
        while (index > 0 && id < ids[parent(index)]) {
            ids[index] = ids[parent(index)];
            index = parent(index);
        }
        ids[index] = id;
    }

    /** Removes the lowest id. The heap must not be empty. */
    public void removeFirst() {
        final long last = ids[--size];
        int index = 0;
        for (int child = 1; child < size; child = 2 * index + 1) {
            final int lower = child + 1 < size && ids[child + 1] < ids[child] ? child + 1 : child;
            if (last <= ids[lower]) {
                break;
            }
            ids[index] = ids[lower];
            index = lower;
        }
        ids[index] = last;
    }

    /** Copies the ids in no particular order, and returns the index after the last one. */
    public int copyTo(final long[] target, final int index) {
        System.arraycopy(ids, 0, target, index, size);
        return index + size;
    }

    private static int parent(final int index) {
        return (index - 1) >>> 1;
    }
}
