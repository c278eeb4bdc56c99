package io.unidatum.exchange.book;

/**
 * An {@link IndexedBook} for simulating a match among orders that are objects, which extend {@link BookOrder}. Callers
 * that cancel orders or run auctions use {@link PooledOrderBook}. Arguments are not validated: behaviour is
 * undefined if a price or quantity is not positive, or if an order is placed while already resting.
 *
 * <p>Not thread safe. Does not allocate once the book has reached its peak number of orders and levels.
 *
 * @param <T> the type of every order in the book.
 */
public final class MatchingBook<T extends BookOrder> {
    private final ObjectOrders<T> orders = new ObjectOrders<>();
    private final IndexedBook core = new IndexedBook(orders, new Callbacks(), new BookPools());
    private final MatchListener<T> listener;

    /**
     * Creates an empty book.
     *
     * @param listener receives every match.
     */
    public MatchingBook(final MatchListener<T> listener) {
        this.listener = listener;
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
     * Returns whether {@link #match} would fill an order completely now, without modifying the book. It
     * can take a time that does not depend on the size of the book.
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
     * Puts an order at the back of its level without matching it.
     *
     * @param order the order, which must not cross the opposite side except during an auction's call phase.
     */
    public void rest(final T order) {
        final int index = orders.add(order);
        core.rest(index, order.sideOrdinal, orders.price(index));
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

    IndexedBook core() {
        return core;
    }

    /** Translates the core's callbacks from indexes to objects. */
    private final class Callbacks implements IndexedListener {
        @Override
        public void onMatch(final int maker, final int taker, final long price, final long quantity) {
            listener.onMatch(orders.get(maker), orders.get(taker), price, quantity);
        }

        @Override
        public long allowed(final int order) {
            return listener.allowed(orders.get(order));
        }

        @Override
        public long positionKey(final int order) {
            return orders.owner(order);
        }
    }
}
