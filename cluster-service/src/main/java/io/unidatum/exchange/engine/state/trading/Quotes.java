package io.unidatum.exchange.engine.state.trading;

import java.util.Arrays;

/** The open orders of an account's last mass quote in one instrument, by ascending id. */
public final class Quotes {
    /** The maximum number of levels in a mass quote. */
    public static final int MAX = 64;

    private static final int INITIAL_CAPACITY = 4;

    private int[] members = new int[INITIAL_CAPACITY];
    private int size;

    public int size() {
        return size;
    }

    public int get(final int index) {
        return members[index];
    }

    void add(final int order, final OrderRecords orders) {
        if (size == members.length) {
            members = Arrays.copyOf(members, 2 * size);
        }
        int index = size++;
        while (index > 0 && orders.id(members[index - 1]) > orders.id(order)) {
            members[index] = members[index - 1];
            index--;
        }
        members[index] = order;
    }

    void remove(final int order) {
        int index = 0;
        while (members[index] != order) {
            index++;
        }
        size--;
        while (index < size) {
            members[index] = members[index + 1];
            index++;
        }
    }
}
