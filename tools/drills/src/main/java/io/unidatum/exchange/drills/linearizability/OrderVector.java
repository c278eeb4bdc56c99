package io.unidatum.exchange.drills.linearizability;

import java.util.Objects;

/**
 * A persistent array of orders. Versions share unchanged nodes, so each search state costs little more than its
 * changes. Indices start at 0, and unset elements are null.
 */
final class OrderVector {
    private static final int BITS = 4;
    private static final int WIDTH = 1 << BITS;

    private final Object[] root;
    private final int shift;
    private final int hash;

    private OrderVector(final Object[] root, final int shift, final int hash) {
        this.root = root;
        this.shift = shift;
        this.hash = hash;
    }

    static OrderVector ofCapacity(final int capacity) {
        int shift = 0;
        while (capacity > WIDTH << shift) {
            shift += BITS;
        }
        return new OrderVector(new Object[WIDTH], shift, 0);
    }

    OrderFacts get(final int index) {
        Object[] node = root;
        for (int level = shift; level > 0 && node != null; level -= BITS) {
            node = (Object[]) node[index >>> level & WIDTH - 1];
        }
        return node == null ? null : (OrderFacts) node[index & WIDTH - 1];
    }

    OrderVector with(final int index, final OrderFacts order) {
        final OrderFacts old = get(index);
        final int change = mix(index, order) - (old == null ? 0 : mix(index, old));
        return new OrderVector(with(root, shift, index, order), shift, hash + change);
    }

    private static Object[] with(final Object[] node, final int level, final int index, final OrderFacts order) {
        final Object[] copy = node == null ? new Object[WIDTH] : node.clone();
        final int slot = index >>> level & WIDTH - 1;
        copy[slot] = level == 0 ? order : with((Object[]) copy[slot], level - BITS, index, order);
        return copy;
    }

    private static int mix(final int index, final OrderFacts order) {
        return (index * 0x9e3779b9 ^ order.hashCode()) * 0x85ebca6b;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof OrderVector that && hash == that.hash && equal(root, that.root);
    }

    private static boolean equal(final Object[] first, final Object[] second) {
        if (first == second) {
            return true;
        }
        if (first == null || second == null) {
            return false;
        }
        for (int i = 0; i < WIDTH; i++) {
            final boolean same = first[i] instanceof Object[] || second[i] instanceof Object[]
                    ? equal((Object[]) first[i], (Object[]) second[i])
                    : Objects.equals(first[i], second[i]);
            if (!same) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
