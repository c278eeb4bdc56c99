package io.unidatum.exchange.engine.state;

import java.util.Arrays;

/** The open orders of an account's last mass quote in one instrument, by ascending id. */
public final class Quotes {
    /** The maximum number of levels in a mass quote. */
    public static final int MAX = 64;

    private static final int INITIAL_CAPACITY = 4;

    private EngineOrder[] orders = new EngineOrder[INITIAL_CAPACITY];
    private int size;

    public int size() {
        return size;
    }

    public EngineOrder get(final int index) {
        return orders[index];
    }

    void add(final EngineOrder order) {
        if (size == orders.length) {
            orders = Arrays.copyOf(orders, 2 * size);
        }
        int index = size++;
        while (index > 0 && orders[index - 1].id > order.id) {
            orders[index] = orders[index - 1];
            index--;
        }
        orders[index] = order;
    }

    void remove(final EngineOrder order) {
        int index = 0;
        while (orders[index] != order) {
            index++;
        }
        size--;
        while (index < size) {
            orders[index] = orders[index + 1];
            index++;
        }
        orders[size] = null;
    }
}
