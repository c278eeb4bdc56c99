package io.unidatum.exchange.book;

/**
 * The caller's storage for the orders of an {@link IndexedBook}. The book knows an order only by its index, which is
 * any positive number, and keeps its queues in the orders' own records. The caller is therefore free to lay these out
 * in arrays, together with its own fields.
 */
public interface IndexedOrders {
    /** The index that stands for no order, and the number that stands for no level. */
    int NONE = 0;

    /** The ordinal of the order's {@link BookSide}. */
    int sideOrdinal(int order);

    /** The limit price, above 0. */
    long price(int order);

    /** The open quantity, including any hidden part. */
    long leaves(int order);

    /** Sets the open quantity. */
    void leaves(int order, long quantity);

    /** The quantity that an iceberg displays after a refill; 0 if the order is not an iceberg. */
    long display(int order);

    /** The displayed part of the open quantity; all of it, unless the order is an iceberg. */
    long visible(int order);

    /** Sets the displayed quantity. Called only for icebergs. */
    void visible(int order, long quantity);

    /** A tag that keeps orders from trading with others that have the same one; 0 for none. */
    long owner(int order);

    /** The self-trade prevention mode that applies when this order is the taker. */
    Prevention prevention(int order);

    /** Whether the book asks {@link IndexedListener#allowed} before the order trades as the maker. */
    boolean isGuarded(int order);

    /** The number of the order's price level; {@link #NONE} for an order that is not resting. */
    int level(int order);

    /** Sets the level when the order enters the book, and {@link #NONE} when it leaves. */
    void level(int order, int number);

    /** The order ahead of a resting one at its price, or {@link #NONE}. */
    int previous(int order);

    /** Sets the order ahead. The order may be {@link #NONE}, which spares the book a branch; that has no effect. */
    void previous(int order, int ahead);

    /** The order behind a resting one at its price, or {@link #NONE}. */
    int next(int order);

    /** Sets the order behind. The order may be {@link #NONE}, as in {@link #previous(int, int)}. */
    void next(int order, int behind);
}
