package io.unidatum.exchange.book;

/**
 * An order in the book: side, price, open quantity, an opaque owner tag, and the links of its level's queue. Callers of
 * {@link MatchingBook} extend this class with their own fields, and may reuse an instance once it has left the book.
 */
public class BookOrder extends QueueNode {

    private static final Prevention[] PREVENTIONS = Prevention.values();

    /** Has given the order its number. Both are valid only while the order rests. */
    ObjectOrders<?> storage;

    int level;
    int previous;
    int next;
    /** Ordinals take less room than references, and storing them needs no barrier of the garbage collector. */
    byte sideOrdinal;

    private byte preventionOrdinal;
    long price;
    long leaves;
    long owner;
    /** Maintained only for icebergs; other orders are fully visible. */
    long visible;
    /** The quantity that an iceberg displays after a refill; 0 if the order is not an iceberg. */
    long display;

    boolean guarded;

    /**
     * Initialises the order before it is placed. By default it is fully visible, is not guarded, and uses
     * {@link Prevention#CANCEL_NEWEST}.
     *
     * @param side of the book.
     * @param price limit price, above 0.
     * @param leaves open quantity, above 0.
     * @param owner orders with the same tag do not trade with each other; 0 disables self-trade prevention.
     */
    public final void open(final BookSide side, final long price, final long leaves, final long owner) {
        this.sideOrdinal = (byte) side.ordinal();
        this.price = price;
        this.leaves = leaves;
        this.owner = owner;
        prevention(Prevention.CANCEL_NEWEST);
        this.display = 0;
        this.guarded = false;
    }

    /**
     * Makes the order an iceberg. Call this before it rests. As a taker, an iceberg can trade its full quantity.
     *
     * @param displayQuantity the quantity displayed initially and after each refill; 0 for a plain order.
     */
    public final void iceberg(final long displayQuantity) {
        display = displayQuantity;
        visible = Math.min(displayQuantity, leaves);
    }

    /**
     * Sets the self-trade prevention mode that applies when this order is the taker.
     *
     * @param selfTradePrevention for this order.
     */
    public final void prevention(final Prevention selfTradePrevention) {
        preventionOrdinal = (byte) selfTradePrevention.ordinal();
    }

    /**
     * Sets whether the book calls {@link MatchListener#allowed} before this order trades as the maker. Must not be
     * changed while the order rests.
     *
     * @param isGuarded true to enable the check.
     */
    public final void guarded(final boolean isGuarded) {
        guarded = isGuarded;
    }

    /** Side of the book. */
    public final BookSide side() {
        return sideOrdinal == 0 ? BookSide.BUY : BookSide.SELL;
    }

    /** Limit price. */
    public final long price() {
        return price;
    }

    /** Open quantity in the caller's unit, including any hidden part; 0 once filled. */
    public final long leaves() {
        return leaves;
    }

    /** The displayed part of the open quantity; all of it, unless it is an iceberg. */
    public final long visible() {
        return display == 0 ? leaves : visible;
    }

    /** The owner tag; 0 if there is none. */
    public final long owner() {
        return owner;
    }

    /** The self-trade prevention mode that applies when this order is the taker. */
    public final Prevention prevention() {
        return PREVENTIONS[preventionOrdinal];
    }

    /** Whether the book calls {@link MatchListener#allowed} before this order trades as the maker. */
    public final boolean isGuarded() {
        return guarded;
    }

    /** Whether it rests in a book. */
    public final boolean isResting() {
        return level != IndexedOrders.NONE;
    }

    /** Returns the next order in the level's queue, or null if this order is last or is not resting. */
    public final BookOrder behind() {
        return isResting() ? storage.get(next) : null;
    }
}
