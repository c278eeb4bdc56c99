package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.ListType;
import java.util.Arrays;

/** A pool of reusable orders. It allocates only when the number of orders in use reaches a new peak. */
final class OrderPool {
    private static final int INITIAL_CAPACITY = 1024;

    private EngineOrder[] orders = new EngineOrder[INITIAL_CAPACITY];
    private int count;
    /** The free orders, as a stack. The order that was released last is the likeliest to be cached. */
    private EngineOrder[] free = new EngineOrder[INITIAL_CAPACITY];

    private int freeCount;
    private ListPart freeParts;

    /** Returns the order with the given {@link EngineOrder#number}. */
    EngineOrder get(final int number) {
        return orders[number];
    }

    /** The number of orders allocated, whether in use or free. All order numbers are below it. */
    int count() {
        return count;
    }

    /** A bound on the order numbers that changes only by doubling. Tables indexed by order number grow to this. */
    int capacity() {
        return orders.length;
    }

    EngineOrder acquire() {
        return freeCount == 0 ? create() : free[--freeCount];
    }

    /** Prefetches the orders that will be acquired next; see {@link Lookahead}. */
    long touch(final int wanted) {
        long read = 0;
        for (int i = Math.max(0, freeCount - wanted); i < freeCount; i++) {
            read += free[i].touchAll();
        }
        return read;
    }

    /** Attaches list state to an order. The list id is assigned when the list is accepted. */
    ListPart enlist(final EngineOrder order, final ListType type, final int size) {
        final ListPart part = freeParts == null ? new ListPart() : freeParts;
        freeParts = part.nextInPool;
        part.type = type;
        part.size = size;
        part.exit = null;
        part.entry = null;
        part.promisedLots = 0;
        part.dueLots = 0;
        part.exemptKey = 0;
        order.special = true;
        order.list = part;
        return part;
    }

    void release(final EngineOrder order) {
        if (order.special | order.hasFills | order.budget != null | order.position != null) {
            clear(order);
        }
        free[freeCount++] = order;
    }

    private void clear(final EngineOrder order) {
        if (order.special) {
            if (order.list != null) {
                order.list.nextInPool = freeParts;
                freeParts = order.list;
            }
            order.clearSpecial();
        }
        order.fills(0, 0, 0);
        order.budget = null;
        order.position = null;
    }

    private EngineOrder create() {
        if (count == orders.length) {
            orders = Arrays.copyOf(orders, count * 2);
            free = Arrays.copyOf(free, count * 2);
        }
        final EngineOrder order = new EngineOrder(count);
        orders[count++] = order;
        return order;
    }
}
