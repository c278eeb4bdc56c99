package io.unidatum.exchange.book;

/**
 * An {@link IndexedBook} for callers whose orders are objects, which extend {@link BookOrder}. It has no id index or
 * order pool; callers that identify orders by id use {@link PooledOrderBook}. Arguments are not validated: behaviour is
 * undefined if a price or quantity is not positive, or if an order is placed while already resting.
 *
 * <p>Not thread safe. Does not allocate once the book has reached its peak number of orders and levels.
 *
 * @param <T> the type of every order in the book.
 */
public final class MatchingBook<T extends BookOrder> {
    private final ObjectOrders<T> orders;
    private final IndexedBook core;
    private final MatchListener<T> listener;
    private AuctionListener<T> auctionListener;

    /**
     * Creates an empty book.
     *
     * @param listener receives every match.
     */
    public MatchingBook(final MatchListener<T> listener) {
        this(listener, new BookPools());
    }

    /**
     * Creates an empty book that shares its memory with others.
     *
     * @param listener receives every match.
     * @param pools shared only with books on the same thread.
     */
    public MatchingBook(final MatchListener<T> listener, final BookPools pools) {
        this.listener = listener;
        orders = new ObjectOrders<>(pools);
        core = new IndexedBook(orders, new Callbacks(), pools);
    }

    /**
     * Matches an order against the opposite side up to a price limit. Any remainder is not added to the book.
     *
     * <p>Self-trades are handled according to the taker's {@link BookOrder#prevention}. A guarded maker is first
     * reduced to the quantity that the listener allows. An iceberg maker trades its visible quantity and is then
     * refilled at the back of its level.
     *
     * @param taker the order to match, which must not be resting.
     * @param worstPrice the price limit.
     * @return the reason that matching stopped.
     */
    public Placement match(final T taker, final long worstPrice) {
        final int index = orders.lend(taker);
        final Placement result = core.match(index, worstPrice);
        orders.release(index);
        return result;
    }

    /**
     * Returns the quantity that {@link #match} would fill now, without modifying the book. The result is exact: it
     * includes hidden quantity, limits guarded orders to their allowance, and stops at a self-trade that would cancel
     * or decrement the taker.
     *
     * @param taker the order to simulate, which must not be resting.
     * @param worstPrice the price limit.
     * @param wanted the quantity at which to stop counting, above 0.
     * @return a quantity from 0 to {@code wanted}.
     */
    public long fillable(final T taker, final long worstPrice, final long wanted) {
        final int index = orders.lend(taker);
        final long result = core.fillable(index, worstPrice, wanted);
        orders.release(index);
        return result;
    }

    /**
     * Returns whether {@link #match} would fill an order completely now, without modifying the book. Unlike
     * {@link #fillable}, it can take a time that does not depend on the size of the book.
     *
     * @param taker the order to simulate, which must not be resting.
     * @param worstPrice the price limit.
     * @param maxSteps the most resting orders that the match may meet, where each refill of an iceberg counts as
     *     another; {@code Long.MAX_VALUE} for no limit.
     * @return false if some quantity would be left after those.
     */
    public boolean canFill(final T taker, final long worstPrice, final long maxSteps) {
        final int index = orders.lend(taker);
        final boolean result = core.canFill(index, worstPrice, maxSteps);
        orders.release(index);
        return result;
    }

    /**
     * Returns whether the opposite side has no guarded order, and its best levels hold an order's open quantity. If so,
     * {@link #match} fills the order completely unless it meets one of the same owner. This reads only the totals of
     * the levels, however many orders they have.
     *
     * @param taker the order to check, which must not be resting.
     * @param worstPrice the price limit.
     * @param maxLevels the most levels to add up; at least 1.
     * @return false if the totals do not settle the question, or are too small.
     */
    public boolean offersUnguarded(final T taker, final long worstPrice, final long maxLevels) {
        final int index = orders.lend(taker);
        final boolean result = core.offersUnguarded(index, worstPrice, maxLevels);
        orders.release(index);
        return result;
    }

    /**
     * Ends an auction by matching bids at or above a price with asks at or below it, all at that price, until one side
     * is exhausted. Orders trade in price-time priority with their full open quantity. An iceberg whose visible
     * quantity is used up is refilled at the back of its level, as in {@link #match}. Self-trade prevention does not
     * apply. Guarded orders are first reduced to the quantity that the {@link MatchListener} allows.
     *
     * <p>The book is not crossed on return. One round suffices at the price that {@link Auction} finds, unless guarded
     * orders were reduced. In that case the price is recomputed, with the original price as the reference, and matching
     * repeats until nothing crosses.
     *
     * @param price the auction price.
     * @param matches receives the matches.
     */
    public void uncross(final long price, final AuctionListener<T> matches) {
        auctionListener = matches;
        core.uncross(price);
    }

    /**
     * Runs one round of {@link #uncross} at the given price. The book may remain crossed if guarded orders were reduced
     * or if the price is not the auction price.
     *
     * @param price the auction price.
     * @param matches receives the matches.
     */
    public void uncrossOnce(final long price, final AuctionListener<T> matches) {
        auctionListener = matches;
        core.uncrossOnce(price);
    }

    /** Whether the best bid is at or above the best ask. */
    public boolean isCrossed() {
        return core.isCrossed();
    }

    /**
     * Puts an order at the back of its level without matching it.
     *
     * @param order the order, which must not cross the opposite side except during an auction's call phase.
     */
    public void rest(final T order) {
        final int index = orders.add(order);
        core.rest(index, order.sideOrdinal, orders.price(index));
    }

    /**
     * Removes a resting order.
     *
     * @param order that rests in this book.
     */
    public void remove(final T order) {
        core.remove(order.number);
    }

    /**
     * Reduces a resting order without changing its queue position. An iceberg loses hidden quantity first.
     *
     * @param order an order that rests in this book.
     * @param newLeaves the new open quantity, above 0 and below the current one.
     */
    public void reduce(final T order, final long newLeaves) {
        core.reduce(order.number, newLeaves);
    }

    /**
     * Returns the best price level of a side.
     *
     * @param side of the book.
     * @return null if the side is empty.
     */
    public PriceLevel best(final BookSide side) {
        return core.best(side);
    }

    /**
     * Returns the next worse price level on the same side.
     *
     * @param side of the book.
     * @param level of that side.
     * @return null if there is none.
     */
    public PriceLevel worse(final BookSide side, final PriceLevel level) {
        return core.worse(side, level);
    }

    /**
     * The level at a price.
     *
     * @param side of the book.
     * @param price to look up.
     * @return null if nothing rests there.
     */
    public PriceLevel level(final BookSide side, final long price) {
        return core.level(side, price);
    }

    /**
     * Checks whether a quantity can be added to a side.
     *
     * @param side of the book.
     * @param quantity the quantity to add.
     * @return true if the side's total would still fit in a {@code long}.
     */
    public boolean hasRoomFor(final BookSide side, final long quantity) {
        return core.hasRoomFor(side, quantity);
    }

    /**
     * Returns the total open quantity of a side, including hidden quantity.
     *
     * @param side of the book.
     * @return the quantity in the caller's unit.
     */
    public long openQuantity(final BookSide side) {
        return core.openQuantity(side);
    }

    /**
     * Returns the visible quantity removed by the latest in-place reduction on a side, whatever its cause.
     *
     * @param side of the book.
     * @return the full reduction, unless the order is an iceberg.
     */
    public long withdrawn(final BookSide side) {
        return core.withdrawn(side);
    }

    IndexedBook core() {
        return core;
    }

    /** Translates the core's callbacks from indexes to objects. */
    private final class Callbacks implements IndexedListener {
        @Override
        public void beforeMatch(final int resting) {
            listener.beforeMatch(orders.get(resting));
        }

        @Override
        public void onMatch(final int maker, final int taker, final long price, final long quantity) {
            listener.onMatch(orders.get(maker), orders.get(taker), price, quantity);
        }

        @Override
        public void onAuctionMatch(final int bid, final int ask, final long price, final long quantity) {
            auctionListener.onAuctionMatch(orders.get(bid), orders.get(ask), price, quantity);
        }

        @Override
        public void onRefill(final int maker) {
            listener.onRefill(orders.get(maker));
        }

        @Override
        public void onSelfTrade(final int maker, final int taker, final long makerQuantity, final long takerQuantity) {
            listener.onSelfTrade(orders.get(maker), orders.get(taker), makerQuantity, takerQuantity);
        }

        @Override
        public long allowed(final int order) {
            return listener.allowed(orders.get(order));
        }

        @Override
        public long positionKey(final int order) {
            return listener.positionKey(orders.get(order));
        }

        @Override
        public void onGuarded(final int order, final long quantity) {
            listener.onGuarded(orders.get(order), quantity);
        }
    }
}
