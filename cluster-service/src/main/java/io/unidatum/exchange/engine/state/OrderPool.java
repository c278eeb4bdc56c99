package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.sbe.common.ListType;
import java.util.Arrays;

/**
 * A pool of reusable orders. It allocates only when the number of orders in use reaches a new peak.
 *
 * <p>A few free orders are kept on a stack, because the one released last is the likeliest to be cached. The others are
 * reused in the order of their numbers, which is roughly that of their addresses. A growing book then fills memory page
 * by page, however its earlier orders were cancelled.
 */
public final class OrderPool {
    private static final int INITIAL_CAPACITY = 1024;
    private static final int MAX_RECENT = 256;

    private EngineOrder[] orders = new EngineOrder[INITIAL_CAPACITY];
    private int count;
    private final EngineOrder[] recent = new EngineOrder[MAX_RECENT];
    private int recentCount;

    /** A bit for each number of a free order that is not among the recent ones. */
    private long[] idle = new long[INITIAL_CAPACITY / Long.SIZE];

    private int idleCount;
    /** The word of {@link #idle} at which the next search begins. */
    private int cursor;

    private ListPart freeParts;

    /** Returns the order with the given {@link EngineOrder#number}. */
    public EngineOrder get(final int number) {
        return orders[number];
    }

    /** The number of orders allocated, whether in use or free. All order numbers are below it. */
    public int count() {
        return count;
    }

    /** A bound on the order numbers that changes only by doubling. Tables indexed by order number grow to this. */
    int capacity() {
        return orders.length;
    }

    public EngineOrder acquire() {
        if (recentCount > 0) {
            return recent[--recentCount];
        }
        return idleCount > 0 ? takeIdle() : create();
    }

    /** Prefetches the idle orders that will be acquired next; see {@code Lookahead}. */
    public long touch(final int wanted) {
        long read = 0;
        int missing = Math.min(wanted - recentCount, idleCount);
        for (int at = cursor; missing > 0 && at < Math.min(idle.length, cursor + wanted); at++) {
            for (long word = idle[at]; word != 0 && missing > 0; word &= word - 1, missing--) {
                read += orders[at * Long.SIZE + Long.numberOfTrailingZeros(word)].touchAll();
            }
        }
        return read;
    }

    /** Attaches list state to an order. The list id is assigned when the list is accepted. */
    public ListPart enlist(final EngineOrder order, final ListType type, final int size) {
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

    public void release(final EngineOrder order) {
        if (order.special | order.hasFills | order.spendingLimit != null | order.position != null) {
            clear(order);
        }
        if (recentCount < MAX_RECENT) {
            recent[recentCount++] = order;
        } else {
            idle[order.number / Long.SIZE] |= 1L << order.number;
            idleCount++;
        }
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
        order.spendingLimit = null;
        order.position = null;
    }

    private EngineOrder takeIdle() {
        while (idle[cursor] == 0) {
            cursor = cursor + 1 & idle.length - 1;
        }
        final long word = idle[cursor];
        idle[cursor] = word & word - 1;
        idleCount--;
        return orders[cursor * Long.SIZE + Long.numberOfTrailingZeros(word)];
    }

    private EngineOrder create() {
        if (count == orders.length) {
            orders = Arrays.copyOf(orders, count * 2);
            idle = Arrays.copyOf(idle, orders.length / Long.SIZE);
        }
        final EngineOrder order = new EngineOrder(count);
        orders[count++] = order;
        return order;
    }
}
