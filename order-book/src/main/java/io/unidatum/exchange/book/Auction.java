package io.unidatum.exchange.book;

/**
 * Finds the {@link AuctionPrice} among the limit prices of resting orders. Icebergs and guarded orders count with their
 * full open quantity.
 *
 * <p>Runs in time linear in the number of crossed levels. Does not allocate. Not thread safe.
 */
public final class Auction {
    private final AuctionPrice best = new AuctionPrice();

    /**
     * Computes the auction price, volume and surplus without modifying the book.
     *
     * @param book the book, which may be crossed.
     * @param reference the tie-breaking price, usually the last trade price; 0 if there is none.
     */
    public void find(final MatchingBook<?> book, final long reference) {
        find(book.core(), reference);
    }

    /**
     * As {@link #find(MatchingBook, long)}.
     *
     * @param book the book, which may be crossed.
     * @param reference the tie-breaking price; 0 if there is none.
     */
    public void find(final IndexedBook book, final long reference) {
        final PriceLadder bids = book.ladder(BookSide.BUY);
        final PriceLadder asks = book.ladder(BookSide.SELL);
        best.clear();
        if (!book.isCrossed()) {
            return;
        }

        // Scan upwards from the best ask: demand falls and supply rises with the price.
        boolean anyAsk = asks.toBest();
        long demand = demand(bids, asks.levelPrice());
        long supply = 0;
        boolean anyBid = true;
        while (anyBid) {
            final long bidPrice = bids.levelPrice();
            final long candidate = anyAsk ? Math.min(asks.levelPrice(), bidPrice) : bidPrice;
            if (anyAsk && asks.levelPrice() == candidate) {
                supply += asks.levelTotal();
                anyAsk = asks.toWorse();
            }
            best.consider(candidate, demand, supply, reference);
            if (bidPrice == candidate) {
                demand -= bids.levelTotal();
                anyBid = bids.toBetter();
            }
        }
    }

    /** Sums the bids at or above a price, and leaves the cursor on the lowest of them. At least one must exist. */
    private static long demand(final PriceLadder bids, final long lowest) {
        bids.toBest();
        long demand = bids.levelTotal();
        while (bids.toWorse()) {
            if (bids.levelPrice() < lowest) {
                bids.toBetter();
                return demand;
            }
            demand += bids.levelTotal();
        }
        return demand;
    }

    /** Price of the auction; 0 if nothing crosses. */
    public long price() {
        return best.price();
    }

    /** Quantity that is traded at the price; 0 if nothing crosses. */
    public long volume() {
        return best.volume();
    }

    /** Unmatched quantity at the auction price: positive for excess bids, negative for excess asks. */
    public long surplus() {
        return best.surplus();
    }
}
