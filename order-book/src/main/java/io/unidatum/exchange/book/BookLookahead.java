package io.unidatum.exchange.book;

/**
 * Prefetches the book data that a group of orders will need, without modifying any book. For an order that will rest,
 * it loads the path to the price level and the level's last order. For an order that will trade, it loads the first
 * makers.
 *
 * <p>Java has no prefetch instruction, so ordinary reads are used. The loads for different orders are independent,
 * which lets the processor overlap their cache misses.
 */
public final class BookLookahead {
    private final PriceLadder[] ladders;
    private final long[] prices;
    private final PriceLadder[] opposite;
    private final PriceLadder[] taken;
    private final BookOrder[] makers;
    private final int makersPerTaker;
    private int count;
    private int takers;
    private int makerCount;

    /**
     * Creates an empty group.
     *
     * @param size the maximum number of orders in a group.
     * @param makersPerTaker the maximum number of makers to prefetch for each taker.
     */
    public BookLookahead(final int size, final int makersPerTaker) {
        this.makersPerTaker = makersPerTaker;
        ladders = new PriceLadder[size];
        prices = new long[size];
        opposite = new PriceLadder[size];
        taken = new PriceLadder[size];
        makers = new BookOrder[size * makersPerTaker];
    }

    /** Empties the group. */
    public void clear() {
        count = 0;
        takers = 0;
        makerCount = 0;
    }

    /**
     * Adds an order that will rest.
     *
     * @param book the order's book.
     * @param side the order's side.
     * @param price the limit price in the book's unit, above 0.
     */
    public void add(final MatchingBook<?> book, final BookSide side, final long price) {
        ladders[count] = book.core().ladder(side);
        opposite[count] = book.core().ladder(side.opposite());
        prices[count] = price;
        count++;
    }

    /**
     * Adds an order that will trade.
     *
     * @param book that the order will be placed in.
     * @param side of the order.
     */
    public void addTaker(final MatchingBook<?> book, final BookSide side) {
        taken[takers++] = book.core().ladder(side.opposite());
    }

    /**
     * Prefetches the data for all orders in the group.
     *
     * @return a value derived from the loads, so that the JIT compiler cannot eliminate them.
     */
    public long read() {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += ladders[i].quantity() + opposite[i].quantity();
        }
        for (int i = 0; i < takers; i++) {
            findMakers(taken[i].best());
        }
        for (int i = 0; i < count; i++) {
            read += ladders[i].orders().next(ladders[i].touch(prices[i]));
        }
        return read;
    }

    /** Number of makers that {@link #read} found. */
    public int makerCount() {
        return makerCount;
    }

    /**
     * Returns a prefetched maker.
     *
     * @param index from 0 to {@link #makerCount} - 1.
     * @return an order that was resting when it was prefetched.
     */
    public BookOrder maker(final int index) {
        return makers[index];
    }

    private void findMakers(final PriceLevel level) {
        if (level == null) {
            return;
        }
        BookOrder order = level.first();
        for (int i = 0; i < makersPerTaker && order != null; i++) {
            makers[makerCount++] = order;
            order = order.behind();
        }
    }
}
