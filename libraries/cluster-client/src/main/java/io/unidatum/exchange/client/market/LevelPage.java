package io.unidatum.exchange.client.market;

import java.util.Arrays;

/** A run of neighbouring price levels of a {@link PriceLevels}, in parallel arrays sorted by key. */
final class LevelPage {
    static final int CAPACITY = 256;

    final long[] keys = new long[CAPACITY];
    final long[] quantities = new long[CAPACITY];
    final int[] orderCounts = new int[CAPACITY];
    final RestingOrder[] lastOrders = new RestingOrder[CAPACITY];
    int size;

    /** Returns a key's index, or {@code -(insertion point) - 1} if it is absent. */
    int find(final long key) {
        return Arrays.binarySearch(keys, 0, size, key);
    }

    void insert(final int index, final long key) {
        copyTail(index, this, index + 1);
        keys[index] = key;
        lastOrders[index] = null;
        size++;
    }

    void remove(final int index) {
        copyTail(index + 1, this, index);
        lastOrders[--size] = null;
    }

    /** Moves the levels from an index onwards to the end of another page. */
    void moveTail(final int from, final LevelPage target) {
        copyTail(from, target, target.size);
        target.size += size - from;
        Arrays.fill(lastOrders, from, size, null);
        size = from;
    }

    private void copyTail(final int from, final LevelPage target, final int to) {
        final int count = size - from;
        System.arraycopy(keys, from, target.keys, to, count);
        System.arraycopy(quantities, from, target.quantities, to, count);
        System.arraycopy(orderCounts, from, target.orderCounts, to, count);
        System.arraycopy(lastOrders, from, target.lastOrders, to, count);
    }
}
