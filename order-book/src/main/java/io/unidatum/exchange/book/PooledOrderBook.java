package io.unidatum.exchange.book;

import io.unidatum.exchange.book.OrderBookListener.CancelCause;
import io.unidatum.exchange.book.OrderBookListener.RejectCause;

/**
 * An {@link OrderBook} built from an {@link IndexedBook}, an order pool and an id index. Does not allocate once it has
 * reached its peak number of orders and levels.
 */
public final class PooledOrderBook implements OrderBook {
    private final OrderBookListener listener;
    private final ObjectOrders<PooledOrder> orders = new ObjectOrders<>();
    private final IndexedBook book = new IndexedBook(orders, new Matches(), new BookPools());
    private final OrderIds ids = new OrderIds();
    private final Auction auction = new Auction();
    private PooledOrder pool;
    private boolean collecting;

    /**
     * Creates an empty book.
     *
     * @param listener receives all events.
     */
    public PooledOrderBook(final OrderBookListener listener) {
        this.listener = listener;
    }

    @Override
    public void submit(final OrderTerms terms) {
        final RejectCause cause = check(terms);
        if (cause != null) {
            listener.rejected(terms.orderId, cause);
            return;
        }
        final PooledOrder order = accept(terms.orderId, terms.side, terms.price, terms.quantity, terms.owner);
        order.prevention(terms.prevention);
        order.iceberg(terms.display);
        order.postOnly = terms.postOnly;
        place(order, terms.timeInForce, terms.market);
    }

    @Override
    public void submitLimit(
            final long orderId,
            final BookSide side,
            final long price,
            final long quantity,
            final TimeInForce timeInForce,
            final long owner) {
        final RejectCause cause = checkLimit(orderId, side, price, quantity, timeInForce);
        if (cause != null) {
            listener.rejected(orderId, cause);
            return;
        }
        if (wouldTake(side, price) && !collecting || timeInForce == TimeInForce.FOK) {
            place(accept(orderId, side, price, quantity, owner), timeInForce, false);
        } else if (timeInForce == TimeInForce.GTC) {
            rest(accept(orderId, side, price, quantity, owner));
        } else {
            // The order neither trades nor rests, so no pooled object is needed.
            listener.accepted(orderId, side, price, quantity);
            listener.cancelled(orderId, side, price, quantity, CancelCause.IMMEDIATE_OR_CANCEL);
        }
    }

    @Override
    public void cancel(final long orderId) {
        final PooledOrder order = ids.take(orderId);
        if (order == null) {
            listener.rejected(orderId, RejectCause.UNKNOWN_ORDER);
            return;
        }
        book.remove(order.number);
        release(order);
        cancelled(order, CancelCause.REQUESTED);
    }

    @Override
    public void reduce(final long orderId, final long newLeaves) {
        final PooledOrder order = ids.find(orderId);
        if (order == null) {
            listener.rejected(orderId, RejectCause.UNKNOWN_ORDER);
        } else if (newLeaves <= 0 || newLeaves >= order.leaves) {
            listener.rejected(orderId, RejectCause.INVALID_QUANTITY);
        } else {
            book.reduce(order.number, newLeaves);
            listener.reduced(orderId, newLeaves);
        }
    }

    @Override
    public void replace(final long orderId, final long newPrice, final long newLeaves) {
        final PooledOrder order = ids.find(orderId);
        if (order == null) {
            listener.rejected(orderId, RejectCause.UNKNOWN_ORDER);
            return;
        }
        final RejectCause cause = checkReplacement(order, newPrice, newLeaves);
        if (cause != null) {
            listener.rejected(orderId, cause);
            return;
        }
        book.remove(order.number);
        order.price = newPrice;
        order.leaves = newLeaves;
        order.iceberg(order.display);
        if (wouldTake(order.side(), newPrice)) {
            ids.take(order.id);
            listener.replaced(orderId, newPrice, newLeaves);
            place(order, TimeInForce.GTC, false);
        } else {
            book.rest(orders.add(order), order.sideOrdinal, order.price);
            listener.replaced(orderId, newPrice, newLeaves);
            rested(order);
        }
    }

    @Override
    public void collect() {
        collecting = true;
    }

    @Override
    public Auction indicative(final long reference) {
        auction.find(book, reference);
        return auction;
    }

    @Override
    public void uncross(final long reference) {
        collecting = false;
        auction.find(book, reference);
        listener.uncrossed(auction.price(), auction.volume(), auction.surplus());
        if (auction.volume() != 0) {
            book.uncross(auction.price());
        }
    }

    @Override
    public void forEachOrder(final BookSide side, final OrderVisitor visitor) {
        for (PriceLevel level = book.best(side); level != null; level = book.worse(side, level)) {
            for (BookOrder order = level.first(); order != null; order = order.behind()) {
                visitor.onOrder(((PooledOrder) order).id, order.price, order.leaves, order.visible(), order.owner);
            }
        }
    }

    /**
     * Returns the best price level of a side.
     *
     * @param side of the book.
     * @return a live view that is valid until the book is next modified, or null if the side is empty.
     */
    public BookLevel best(final BookSide side) {
        return book.best(side);
    }

    /**
     * Returns the next worse price level on the same side.
     *
     * @param side of the book.
     * @param level a level of that side, obtained from this book.
     * @return null if there is none.
     */
    public BookLevel worse(final BookSide side, final BookLevel level) {
        return book.worse(side, (PriceLevel) level);
    }

    /**
     * The level at a price.
     *
     * @param side of the book.
     * @param price to look up.
     * @return a view that is valid until the book is next modified, or null if no order rests at that price.
     */
    public BookLevel level(final BookSide side, final long price) {
        return book.level(side, price);
    }

    /** Number of resting orders on both sides. */
    public int orderCount() {
        return ids.size();
    }

    private RejectCause check(final OrderTerms terms) {
        final boolean gtc = terms.timeInForce == TimeInForce.GTC;
        final RejectCause cause = checkLimit(terms.orderId, terms.side, terms.price, terms.quantity, terms.timeInForce);
        if (cause != null) {
            return cause;
        }
        if (terms.display < 0 || terms.display > terms.quantity) {
            return RejectCause.INVALID_QUANTITY;
        }
        if (gtc ? terms.market : terms.postOnly || terms.display != 0) {
            return RejectCause.INVALID_TERMS;
        }
        if (terms.postOnly && wouldTake(terms.side, terms.price)) {
            return RejectCause.WOULD_TAKE;
        }
        return terms.market && book.best(terms.side.opposite()) == null ? RejectCause.NO_LIQUIDITY : null;
    }

    private RejectCause checkLimit(
            final long orderId,
            final BookSide side,
            final long price,
            final long quantity,
            final TimeInForce timeInForce) {
        if (ids.contains(orderId)) {
            return RejectCause.DUPLICATE_ORDER;
        }
        if (price <= 0) {
            return RejectCause.INVALID_PRICE;
        }
        if (quantity <= 0) {
            return RejectCause.INVALID_QUANTITY;
        }
        if (timeInForce != TimeInForce.GTC) {
            return collecting ? RejectCause.COLLECTING : null;
        }
        return book.hasRoomFor(side, quantity) ? null : RejectCause.QUANTITY_OVERFLOW;
    }

    private RejectCause checkReplacement(final PooledOrder order, final long newPrice, final long newLeaves) {
        if (newPrice <= 0) {
            return RejectCause.INVALID_PRICE;
        }
        if (newLeaves <= 0) {
            return RejectCause.INVALID_QUANTITY;
        }
        final long grown = newLeaves - order.leaves;
        if (grown > 0 && !book.hasRoomFor(order.side(), grown)) {
            return RejectCause.QUANTITY_OVERFLOW;
        }
        return order.postOnly && wouldTake(order.side(), newPrice) ? RejectCause.WOULD_TAKE : null;
    }

    private boolean wouldTake(final BookSide side, final long price) {
        return book.wouldMatch(side.ordinal(), price);
    }

    private PooledOrder accept(
            final long orderId, final BookSide side, final long price, final long quantity, final long owner) {
        PooledOrder order = pool;
        if (order == null) {
            order = new PooledOrder();
        } else {
            pool = order.nextInBucket;
        }
        order.id = orderId;
        order.open(side, price, quantity, owner);
        order.postOnly = false;
        listener.accepted(orderId, side, price, quantity);
        return order;
    }

    private void place(final PooledOrder order, final TimeInForce timeInForce, final boolean market) {
        if (collecting) {
            rest(order);
            return;
        }
        final int taker = orders.lend(order);
        if (timeInForce == TimeInForce.FOK && book.fillable(taker, order.price, order.leaves) < order.leaves) {
            orders.release(taker);
            drop(order, CancelCause.FILL_OR_KILL);
            return;
        }
        final Placement placement = book.match(taker, order.price);
        orders.release(taker);
        if (order.leaves == 0) {
            release(order);
        } else if (placement == Placement.SELF_TRADE) {
            drop(order, CancelCause.SELF_TRADE);
        } else if (timeInForce == TimeInForce.GTC) {
            rest(order);
        } else if (!market) {
            drop(order, CancelCause.IMMEDIATE_OR_CANCEL);
        } else {
            drop(order, placement == Placement.NO_LIQUIDITY ? CancelCause.NO_LIQUIDITY : CancelCause.PROTECTION_PRICE);
        }
    }

    private void rest(final PooledOrder order) {
        ids.add(order);
        book.rest(orders.add(order), order.sideOrdinal, order.price);
        rested(order);
    }

    private void rested(final PooledOrder order) {
        listener.rested(order.id, order.price, order.leaves, order.visible());
    }

    /** Cancels an order that is not resting. */
    private void drop(final PooledOrder order, final CancelCause cause) {
        release(order);
        cancelled(order, cause);
    }

    private void cancelled(final PooledOrder order, final CancelCause cause) {
        listener.cancelled(order.id, order.side(), order.price, order.leaves, cause);
    }

    private void releaseIfFilled(final PooledOrder order) {
        if (order.leaves == 0) {
            unindexAndRelease(order);
        }
    }

    /** Removes an order from the index and releases it after it has left the book. */
    private void unindexAndRelease(final PooledOrder order) {
        ids.take(order.id);
        release(order);
    }

    /** Returns an order to the pool. Its fields remain readable until the next order is accepted. */
    private void release(final PooledOrder order) {
        order.nextInBucket = pool;
        pool = order;
    }

    /** Translates the matching core's callbacks into {@link OrderBookListener} events. */
    private final class Matches implements IndexedListener {
        @Override
        public void onMatch(final int makerIndex, final int takerIndex, final long price, final long quantity) {
            final PooledOrder maker = orders.get(makerIndex);
            final PooledOrder taker = orders.get(takerIndex);
            releaseIfFilled(maker);
            listener.traded(maker.id, taker.id, price, quantity, maker.leaves, taker.leaves);
        }

        @Override
        public void onAuctionMatch(final int bidIndex, final int askIndex, final long price, final long quantity) {
            final PooledOrder bid = orders.get(bidIndex);
            final PooledOrder ask = orders.get(askIndex);
            releaseIfFilled(bid);
            releaseIfFilled(ask);
            listener.auctionTraded(bid.id, ask.id, price, quantity, bid.leaves, ask.leaves);
        }

        @Override
        public void onRefill(final int maker) {
            listener.refilled(orders.get(maker).id, orders.visible(maker));
        }

        @Override
        public void onSelfTrade(
                final int makerIndex, final int takerIndex, final long makerQuantity, final long takerQuantity) {
            final PooledOrder maker = orders.get(makerIndex);
            final PooledOrder taker = orders.get(takerIndex);
            if (takerQuantity == 0) {
                unindexAndRelease(maker);
                cancelled(maker, CancelCause.SELF_TRADE);
            } else {
                releaseIfFilled(maker);
                listener.decremented(maker.id, taker.id, takerQuantity, maker.leaves, taker.leaves);
            }
        }
    }
}
