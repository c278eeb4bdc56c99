package io.unidatum.exchange.book;

import java.util.Arrays;

/** Presents {@link BookOrder}s to an {@link IndexedBook}, by lending them indexes. */
final class ObjectOrders<T extends BookOrder> implements IndexedOrders {
    private static final int INITIAL_CAPACITY = 16;

    private BookOrder[] orders = new BookOrder[INITIAL_CAPACITY];
    private int[] free = new int[INITIAL_CAPACITY];
    private int freeCount;
    private int end = NONE + 1;

    ObjectOrders() {
        orders[NONE] = new BookOrder();
    }

    /** Gives an index to an order that is about to rest. It loses the index when it leaves the book. */
    int add(final T order) {
        order.number = lend(order);
        order.storage = this;
        return order.number;
    }

    /** Lends an index until it is {@linkplain #release released}. The order keeps any index that it has. */
    int lend(final T order) {
        if (freeCount == 0 && end == orders.length) {
            orders = Arrays.copyOf(orders, 2 * end);
            free = Arrays.copyOf(free, 2 * end);
        }
        final int index = freeCount == 0 ? end++ : free[--freeCount];
        orders[index] = order;
        return index;
    }

    /** Frees an index. Callbacks rely on the index still referring to its order until the next order is added. */
    void release(final int order) {
        free[freeCount++] = order;
    }

    /** Returns the order with an index; null for {@link #NONE}. */
    @SuppressWarnings("unchecked")
    T get(final int order) {
        return order == NONE ? null : (T) orders[order];
    }

    @Override
    public int sideOrdinal(final int order) {
        return orders[order].sideOrdinal;
    }

    @Override
    public long price(final int order) {
        return orders[order].price;
    }

    @Override
    public long leaves(final int order) {
        return orders[order].leaves;
    }

    @Override
    public void leaves(final int order, final long quantity) {
        orders[order].leaves = quantity;
    }

    @Override
    public long display(final int order) {
        return orders[order].display;
    }

    @Override
    public long visible(final int order) {
        return orders[order].visible();
    }

    @Override
    public void visible(final int order, final long quantity) {
        orders[order].visible = quantity;
    }

    @Override
    public long owner(final int order) {
        return orders[order].owner;
    }

    @Override
    public Prevention prevention(final int order) {
        return orders[order].prevention();
    }

    @Override
    public boolean isGuarded(final int order) {
        return orders[order].guarded;
    }

    @Override
    public int level(final int order) {
        return orders[order].level;
    }

    @Override
    public void level(final int order, final int number) {
        orders[order].level = number;
        if (number == NONE) {
            release(order);
        }
    }

    @Override
    public int previous(final int order) {
        return orders[order].previous;
    }

    @Override
    public void previous(final int order, final int ahead) {
        orders[order].previous = ahead;
    }

    @Override
    public int next(final int order) {
        return orders[order].next;
    }

    @Override
    public void next(final int order, final int behind) {
        orders[order].next = behind;
    }
}
