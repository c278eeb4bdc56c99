package io.unidatum.exchange.book;

/**
 * The matching core, with price-time priority and self-trade prevention. Start with {@link #match}. Its orders are
 * records in the caller's {@link IndexedOrders}, and it has no id index. Arguments are not validated: behaviour is
 * undefined if a price or quantity is not positive, or if an order is placed while already resting.
 *
 * <p>The exchange's engine uses this class directly, and its reduce-only orders are
 * {@linkplain IndexedOrders#isGuarded guarded}. {@link MatchingBook} adapts it to callers whose orders are objects, and
 * {@link PooledOrderBook} to those that identify orders by id.
 *
 * <p>Not thread safe. Does not allocate once the book has reached its peak number of levels.
 */
public final class IndexedBook {
    private final PriceLadder bids;
    private final PriceLadder asks;
    /** Indexed by side ordinal. Sides arrive in random order, so a branch would be mispredicted half the time. */
    private final PriceLadder[] ladders;

    private final IndexedOrders orders;
    private final BookPools pools;
    private final IndexedListener listener;
    private final FillEstimate estimate;
    /** Reprices an auction if the book is still crossed after a round. */
    private final Auction auction = new Auction();

    /**
     * Creates an empty book.
     *
     * @param orders holds the orders, and may hold those of other books too.
     * @param listener receives every match.
     * @param pools shared only with books on the same thread.
     */
    public IndexedBook(final IndexedOrders orders, final IndexedListener listener, final BookPools pools) {
        this.orders = orders;
        this.listener = listener;
        this.pools = pools;
        bids = new PriceLadder(BookSide.BUY, orders, pools);
        asks = new PriceLadder(BookSide.SELL, orders, pools);
        ladders = new PriceLadder[] {bids, asks};
        estimate = new FillEstimate(orders, listener);
    }

    /**
     * Matches an order against the opposite side up to a price limit. Any remainder is not added to the book.
     *
     * <p>Self-trades are handled according to the taker's {@link IndexedOrders#prevention}. A guarded maker is first
     * reduced to the quantity that the listener allows. An iceberg maker trades its visible quantity and is then
     * refilled at the back of its level.
     *
     * @param taker the order to match, which must not be resting.
     * @param worstPrice the price limit.
     * @return the reason that matching stopped.
     */
    public Placement match(final int taker, final long worstPrice) {
        final PriceLadder makers = makersFor(taker);
        while (makers.reaches(worstPrice)) {
            final int maker = makers.first();
            listener.beforeMatch(maker);
            final long owner = orders.owner(taker);
            if (owner == orders.owner(maker) && owner != 0) {
                if (preventSelfTrade(makers, maker, taker)) {
                    return Placement.SELF_TRADE;
                }
            } else if (!orders.isGuarded(maker) || mayTrade(makers, maker)) {
                trade(makers, maker, taker);
                if (orders.leaves(taker) == 0) {
                    return Placement.FILLED;
                }
            }
        }
        return makers.isEmpty() ? Placement.NO_LIQUIDITY : Placement.PRICE_BEYOND_LIMIT;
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
    public long fillable(final int taker, final long worstPrice, final long wanted) {
        return estimate.fillable(taker, makersFor(taker), worstPrice, wanted);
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
    public boolean canFill(final int taker, final long worstPrice, final long maxSteps) {
        return estimate.canFill(taker, makersFor(taker), worstPrice, maxSteps);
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
    public boolean offersUnguarded(final int taker, final long worstPrice, final long maxLevels) {
        return estimate.offersUnguarded(taker, makersFor(taker), worstPrice, maxLevels);
    }

    /**
     * Ends an auction by matching bids at or above a price with asks at or below it, all at that price, until one side
     * is exhausted. Orders trade in price-time priority with their full open quantity. An iceberg whose visible
     * quantity is used up is refilled at the back of its level, as in {@link #match}. Self-trade prevention does not
     * apply. Guarded orders are first reduced to the quantity that the {@link IndexedListener} allows.
     *
     * <p>The book is not crossed on return. One round suffices at the price that {@link Auction} finds, unless guarded
     * orders were reduced. In that case the price is recomputed, with the original price as the reference, and matching
     * repeats until nothing crosses.
     *
     * @param price the auction price.
     */
    public void uncross(final long price) {
        uncrossOnce(price);
        while (isCrossed()) {
            auction.find(this, price);
            uncrossOnce(auction.price());
        }
    }

    /**
     * Runs one round of {@link #uncross} at the given price. The book may remain crossed if guarded orders were reduced
     * or if the price is not the auction price.
     *
     * @param price the auction price.
     */
    public void uncrossOnce(final long price) {
        while (bids.reaches(price) && asks.reaches(price)) {
            final int bid = bids.first();
            final int ask = asks.first();
            listener.beforeMatch(bid);
            listener.beforeMatch(ask);
            if ((!orders.isGuarded(bid) || mayTrade(bids, bid)) && (!orders.isGuarded(ask) || mayTrade(asks, ask))) {
                final long quantity = Math.min(orders.leaves(bid), orders.leaves(ask));
                final boolean refillsBid = take(bids, bid, quantity);
                final boolean refillsAsk = take(asks, ask, quantity);
                listener.onAuctionMatch(bid, ask, price, quantity);
                if (refillsBid) {
                    refill(bids, bid);
                } else if (refillsAsk) {
                    refill(asks, ask);
                }
            }
        }
    }

    /** Whether the best bid is at or above the best ask. */
    public boolean isCrossed() {
        return !bids.isEmpty() && !asks.isEmpty() && bids.bestPrice() >= asks.bestPrice();
    }

    /**
     * Puts an order at the back of its level without matching it.
     *
     * @param order the order, which must not cross the opposite side except during an auction's call phase.
     * @param sideOrdinal the ordinal of its side.
     * @param price its price.
     */
    public void rest(final int order, final int sideOrdinal, final long price) {
        ladders[sideOrdinal].append(order, price);
    }

    /**
     * Removes a resting order.
     *
     * @param order that rests in this book.
     */
    public void remove(final int order) {
        final PriceLevel level = levelOf(order);
        level.ladder.remove(level, order);
    }

    /**
     * Reduces a resting order without changing its queue position. An iceberg loses hidden quantity first.
     *
     * @param order an order that rests in this book.
     * @param newLeaves the new open quantity, above 0 and below the current one.
     */
    public void reduce(final int order, final long newLeaves) {
        levelOf(order).ladder.shrink(order, orders.leaves(order) - newLeaves);
    }

    /**
     * Returns the best price level of a side.
     *
     * @param side of the book.
     * @return null if the side is empty.
     */
    public PriceLevel best(final BookSide side) {
        return ladder(side).best();
    }

    /**
     * Returns the next worse price level on the same side.
     *
     * @param side of the book.
     * @param level of that side.
     * @return null if there is none.
     */
    public PriceLevel worse(final BookSide side, final PriceLevel level) {
        return ladder(side).worse(level);
    }

    /**
     * The level at a price.
     *
     * @param side of the book.
     * @param price to look up.
     * @return null if nothing rests there.
     */
    public PriceLevel level(final BookSide side, final long price) {
        return ladder(side).level(price);
    }

    /**
     * Checks whether a quantity can be added to a side.
     *
     * @param side of the book.
     * @param quantity the quantity to add.
     * @return true if the side's total would still fit in a {@code long}.
     */
    public boolean hasRoomFor(final BookSide side, final long quantity) {
        return ladder(side).hasRoomFor(quantity);
    }

    /**
     * Returns the total open quantity of a side, including hidden quantity.
     *
     * @param side of the book.
     * @return the quantity in the caller's unit.
     */
    public long openQuantity(final BookSide side) {
        return ladder(side).quantity();
    }

    /**
     * As {@link #openQuantity(BookSide)}.
     *
     * @param sideOrdinal the ordinal of the side.
     * @return the quantity in the caller's unit.
     */
    public long openQuantity(final int sideOrdinal) {
        return ladders[sideOrdinal].quantity();
    }

    /**
     * Returns whether an order would meet a resting one, without reading any order.
     *
     * @param sideOrdinal the ordinal of the order's side.
     * @param worstPrice its limit.
     * @return false if {@link #match} would do nothing.
     */
    public boolean wouldMatch(final int sideOrdinal, final long worstPrice) {
        return ladders[1 - sideOrdinal].reaches(worstPrice);
    }

    /**
     * Returns the visible quantity removed by the latest in-place reduction on a side, whatever its cause.
     *
     * @param side of the book.
     * @return the full reduction, unless the order is an iceberg.
     */
    public long withdrawn(final BookSide side) {
        return ladder(side).withdrawn();
    }

    /**
     * Prefetches the part of the price index that {@link #likelyLast} reads.
     *
     * @param sideOrdinal the ordinal of a side.
     * @param price any value.
     * @return a value derived from the loads, so that the JIT compiler cannot eliminate them.
     */
    public long touchLeaf(final int sideOrdinal, final long price) {
        return ladders[sideOrdinal].touchLeaf(price);
    }

    /**
     * Guesses the order behind which a new one would rest, without searching. Used only for prefetching.
     *
     * @param sideOrdinal the ordinal of the new order's side.
     * @param price any value.
     * @return a resting order, or {@link IndexedOrders#NONE}.
     */
    public int likelyLast(final int sideOrdinal, final long price) {
        return ladders[sideOrdinal].touch(price);
    }

    /**
     * Returns the order that a taker would meet first.
     *
     * @param sideOrdinal the ordinal of the taker's side.
     * @return {@link IndexedOrders#NONE} if the opposite side is empty.
     */
    public int firstMaker(final int sideOrdinal) {
        final PriceLadder makers = ladders[1 - sideOrdinal];
        return makers.isEmpty() ? IndexedOrders.NONE : makers.first();
    }

    PriceLadder ladder(final BookSide side) {
        return ladders[side.ordinal()];
    }

    PriceLadder opposite(final BookSide side) {
        return ladders[1 - side.ordinal()];
    }

    /** Returns the level of a resting order. */
    PriceLevel levelOf(final int order) {
        return pools.level(orders.level(order));
    }

    private PriceLadder makersFor(final int taker) {
        return ladders[1 - orders.sideOrdinal(taker)];
    }

    private void trade(final PriceLadder makers, final int maker, final int taker) {
        final long visible = orders.visible(maker);
        final long quantity = Math.min(visible, orders.leaves(taker));
        final long price = orders.price(maker);
        orders.leaves(taker, orders.leaves(taker) - quantity);
        final boolean needsRefill = !makers.fillFirst(quantity) && quantity == visible;
        listener.onMatch(maker, taker, price, quantity);
        if (needsRefill) {
            refill(makers, maker);
        }
    }

    /** Applies the taker's self-trade prevention mode. Returns true if the taker must stop matching. */
    private boolean preventSelfTrade(final PriceLadder makers, final int maker, final int taker) {
        switch (orders.prevention(taker)) {
            case CANCEL_NEWEST -> {
                return true;
            }
            case DECREMENT_AND_CANCEL -> {
                final long quantity = Math.min(orders.leaves(maker), orders.leaves(taker));
                orders.leaves(taker, orders.leaves(taker) - quantity);
                makers.shrink(maker, quantity);
                if (orders.leaves(maker) == 0) {
                    makers.remove(maker);
                }
                listener.onSelfTrade(maker, taker, quantity, quantity);
                return orders.leaves(taker) == 0;
            }
            default -> {
                makers.remove(maker);
                final boolean stops = orders.prevention(taker) == Prevention.CANCEL_BOTH;
                listener.onSelfTrade(maker, taker, orders.leaves(maker), 0);
                return stops;
            }
        }
    }

    /** Reduces a guarded order to its allowed quantity. Returns false if that removed the order. */
    private boolean mayTrade(final PriceLadder side, final int order) {
        final long allowed = listener.allowed(order);
        if (allowed >= orders.leaves(order)) {
            return true;
        }
        if (allowed <= 0) {
            side.remove(order);
            listener.onGuarded(order, orders.leaves(order));
            return false;
        }
        final long cut = orders.leaves(order) - allowed;
        side.shrink(order, cut);
        listener.onGuarded(order, cut);
        return true;
    }

    /** Applies an auction fill. Returns true if the order is an iceberg that needs a refill. */
    private boolean take(final PriceLadder side, final int order, final long quantity) {
        side.fillAll(order, quantity);
        if (orders.leaves(order) == 0) {
            side.remove(order);
            return false;
        }
        return orders.visible(order) == 0;
    }

    private void refill(final PriceLadder side, final int order) {
        side.refill(order);
        listener.onRefill(order);
    }
}
