package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.ListType;
import java.util.Arrays;

/** A pool of reusable orders. It allocates only when the number of orders in use reaches a new peak. */
final class OrderPool {
    private static final int INITIAL_CAPACITY = 1024;

    private EngineOrder[] orders = new EngineOrder[INITIAL_CAPACITY];
    private int count;
    private EngineOrder head;
    private ListPart freeParts;

    /** Returns the order with the given {@link EngineOrder#number}. */
    EngineOrder get(final int number) {
        return orders[number];
    }

    /** The number of orders allocated, whether in use or free. All order numbers are below it. */
    int count() {
        return count;
    }

    EngineOrder acquire() {
        final EngineOrder order = head;
        if (order == null) {
            return create();
        }
        head = order.nextInPool;
        order.nextInPool = null;
        return order;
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
        if (order.special) {
            if (order.list != null) {
                order.list.nextInPool = freeParts;
                freeParts = order.list;
            }
            order.clearSpecial();
        }
        order.account = null;
        order.budget = null;
        order.position = null;
        order.instrument = null;
        order.nextInPool = head;
        head = order;
    }

    private EngineOrder create() {
        if (count == orders.length) {
            orders = Arrays.copyOf(orders, count * 2);
        }
        final EngineOrder order = new EngineOrder(count);
        orders[count++] = order;
        return order;
    }
}
