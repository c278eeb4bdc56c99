package io.unidatum.exchange.benchmarks.book;

/**
 * A sequence of order book messages, each encoded as four longs: header (kind, side and user), order id, price and
 * quantity. The first {@code fill} messages populate the book and are not measured.
 */
record BookFlow(String name, long[] words, int fill, int messages) {
    static final int STRIDE = 4;
    static final int NEW_GTC = 0;
    static final int NEW_IOC = 1;
    static final int CANCEL = 2;
    /** Reduces an order. The price field holds the remaining quantity, and the quantity field the reduction. */
    static final int REDUCE = 3;
    /** Changes an order's price. The quantity field holds its remaining quantity. */
    static final int MOVE = 4;
    /** Gives an order a new price and quantity, and moves it to the back of the queue. */
    static final int REPLACE = 5;

    private static final int KIND_MASK = 7;
    private static final int SELL_BIT = 8;
    private static final int USER_SHIFT = 4;

    static long head(final int kind, final boolean sell, final long user) {
        return kind | (sell ? SELL_BIT : 0) | user << USER_SHIFT;
    }

    static int kind(final long head) {
        return (int) head & KIND_MASK;
    }

    static boolean isSell(final long head) {
        return (head & SELL_BIT) != 0;
    }

    static long user(final long head) {
        return head >>> USER_SHIFT;
    }

    int measured() {
        return messages - fill;
    }
}
