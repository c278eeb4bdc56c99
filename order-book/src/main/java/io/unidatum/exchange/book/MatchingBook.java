package io.unidatum.exchange.book;

/**
 * The matching core, with price-time priority and self-trade prevention. It operates on the caller's order objects,
 * which extend {@link BookOrder}, and has no id index or order pool. Arguments are not validated: behaviour is
 * undefined if a price or quantity is not positive, or if an order is placed while already resting.
 *
 * <p>The exchange's engine uses this class directly: it settles each match on its own order objects, and its
 * reduce-only orders are {@linkplain BookOrder#guarded(boolean) guarded}. Callers that identify orders by id use
 * {@link PooledOrderBook}.
 *
 * <p>Not thread safe. Does not allocate once the book has reached its peak number of levels.
 *
 * @param <T> the type of every order in the book.
 */
public final class MatchingBook<T extends BookOrder> {
    private final PriceLadder<T> bids;
    private final PriceLadder<T> asks;
    /** Indexed by side ordinal. Sides arrive in random order, so a branch would be mispredicted half the time. */
    private final PriceLadder<T>[] ladders;

    private final MatchListener<T> listener;
    private final FillEstimate<T> estimate;
    /** Reprices an auction if the book is still crossed after a round. */
    private final Auction auction = new Auction();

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
    @SuppressWarnings({"unchecked", "rawtypes"})
    public MatchingBook(final MatchListener<T> listener, final BookPools pools) {
        bids = new PriceLadder<>(BookSide.BUY, pools);
        asks = new PriceLadder<>(BookSide.SELL, pools);
        this.listener = listener;
        ladders = new PriceLadder[] {bids, asks};
        estimate = new FillEstimate<>(listener);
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
        final PriceLadder<T> makers = ladders[1 - taker.sideOrdinal];
        while (makers.reaches(worstPrice)) {
            final T maker = makers.first();
            listener.beforeMatch(maker);
            if (maker.owner == taker.owner && taker.owner != 0) {
                if (preventSelfTrade(makers, maker, taker)) {
                    return Placement.SELF_TRADE;
                }
            } else if (!maker.guarded || mayTrade(makers, maker)) {
                trade(makers, maker, taker);
                if (taker.leaves == 0) {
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
    public long fillable(final T taker, final long worstPrice, final long wanted) {
        return estimate.fillable(taker, ladder(taker.side().opposite()), worstPrice, wanted);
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
        return estimate.canFill(taker, ladder(taker.side().opposite()), worstPrice, maxSteps);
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
        return estimate.offersUnguarded(taker, ladder(taker.side().opposite()), worstPrice, maxLevels);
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
        uncrossOnce(price, matches);
        while (isCrossed()) {
            auction.find(this, price);
            uncrossOnce(auction.price(), matches);
        }
    }

    /**
     * Runs one round of {@link #uncross} at the given price. The book may remain crossed if guarded orders were reduced
     * or if the price is not the auction price.
     *
     * @param price the auction price.
     * @param matches receives the matches.
     */
    public void uncrossOnce(final long price, final AuctionListener<T> matches) {
        while (bids.reaches(price) && asks.reaches(price)) {
            final T bid = bids.first();
            final T ask = asks.first();
            listener.beforeMatch(bid);
            listener.beforeMatch(ask);
            if ((!bid.guarded || mayTrade(bids, bid)) && (!ask.guarded || mayTrade(asks, ask))) {
                final long quantity = Math.min(bid.leaves, ask.leaves);
                final boolean refillsBid = take(bids, bid, quantity);
                final boolean refillsAsk = take(asks, ask, quantity);
                matches.onAuctionMatch(bid, ask, price, quantity);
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
     */
    public void rest(final T order) {
        ladders[order.sideOrdinal].append(order);
    }

    /**
     * Removes a resting order.
     *
     * @param order that rests in this book.
     */
    public void remove(final T order) {
        ladderOf(order).remove(order);
    }

    /**
     * Reduces a resting order without changing its queue position. An iceberg loses hidden quantity first.
     *
     * @param order an order that rests in this book.
     * @param newLeaves the new open quantity, above 0 and below the current one.
     */
    public void reduce(final T order, final long newLeaves) {
        ladderOf(order).shrink(order, order.leaves - newLeaves);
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
     * Returns the visible quantity removed by the latest in-place reduction on a side, whatever its cause.
     *
     * @param side of the book.
     * @return the full reduction, unless the order is an iceberg.
     */
    public long withdrawn(final BookSide side) {
        return ladder(side).withdrawn();
    }

    /**
     * Prefetches the array of ladders; see {@link BookLookahead}.
     *
     * @return a value derived from the loads, so that the JIT compiler cannot eliminate them.
     */
    public long touch() {
        return ladders.length;
    }

    PriceLadder<T> ladder(final BookSide side) {
        return ladders[side.ordinal()];
    }

    PriceLadder<T> opposite(final BookSide side) {
        return ladders[1 - side.ordinal()];
    }

    /** Finds the ladder through the order's level, which avoids reading the order's side. */
    @SuppressWarnings("unchecked")
    private PriceLadder<T> ladderOf(final T order) {
        return (PriceLadder<T>) order.level.ladder;
    }

    private void trade(final PriceLadder<T> makers, final T maker, final T taker) {
        final long quantity = Math.min(maker.visible(), taker.leaves);
        final long price = maker.price;
        taker.leaves -= quantity;
        makers.fill(maker, quantity);
        if (maker.leaves == 0) {
            makers.remove(maker);
        } else if (maker.visible() == 0) {
            listener.onMatch(maker, taker, price, quantity);
            refill(makers, maker);
            return;
        }
        listener.onMatch(maker, taker, price, quantity);
    }

    /** Applies the taker's self-trade prevention mode. Returns true if the taker must stop matching. */
    private boolean preventSelfTrade(final PriceLadder<T> makers, final T maker, final T taker) {
        switch (taker.prevention()) {
            case CANCEL_NEWEST -> {
                return true;
            }
            case DECREMENT_AND_CANCEL -> {
                final long quantity = Math.min(maker.leaves, taker.leaves);
                taker.leaves -= quantity;
                makers.shrink(maker, quantity);
                if (maker.leaves == 0) {
                    makers.remove(maker);
                }
                listener.onSelfTrade(maker, taker, quantity, quantity);
                return taker.leaves == 0;
            }
            default -> {
                makers.remove(maker);
                final boolean stops = taker.prevention() == Prevention.CANCEL_BOTH;
                listener.onSelfTrade(maker, taker, maker.leaves, 0);
                return stops;
            }
        }
    }

    /** Reduces a guarded order to its allowed quantity. Returns false if that removed the order. */
    private boolean mayTrade(final PriceLadder<T> orders, final T order) {
        final long allowed = listener.allowed(order);
        if (allowed >= order.leaves) {
            return true;
        }
        if (allowed <= 0) {
            orders.remove(order);
            listener.onGuarded(order, order.leaves);
            return false;
        }
        final long cut = order.leaves - allowed;
        orders.shrink(order, cut);
        listener.onGuarded(order, cut);
        return true;
    }

    /** Applies an auction fill. Returns true if the order is an iceberg that needs a refill. */
    private boolean take(final PriceLadder<T> orders, final T order, final long quantity) {
        orders.fillAll(order, quantity);
        if (order.leaves == 0) {
            orders.remove(order);
            return false;
        }
        return order.visible() == 0;
    }

    private void refill(final PriceLadder<T> orders, final T order) {
        orders.refill(order);
        listener.onRefill(order);
    }
}
