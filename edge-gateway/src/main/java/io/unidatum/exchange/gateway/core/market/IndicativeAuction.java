package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.book.AuctionPrice;

/**
 * The result that a call auction would have if it ended now, based on displayed quantities.
 *
 * @param price the auction price, in units of 10<sup>-8</sup>; 0 if the book is not crossed.
 * @param volume the quantity that would trade, in units of 10<sup>-8</sup>.
 * @param surplus the buy quantity minus the sell quantity at that price, in units of 10<sup>-8</sup>.
 */
record IndicativeAuction(long price, long volume, long surplus) {
    private static final IndicativeAuction NONE = new IndicativeAuction(0, 0, 0);

    /**
     * Computes the result in time linear in the number of crossed levels.
     *
     * @param bids best first.
     * @param asks best first.
     * @param lastPrice 0 if nothing was traded yet.
     */
    static IndicativeAuction of(final FeedMessage.Levels bids, final FeedMessage.Levels asks, final long lastPrice) {
        if (asks.prices().length == 0) {
            return NONE;
        }
        // Scan upwards from the best ask: demand falls and supply rises with the price.
        long demand = 0;
        int bid = 0;
        while (bid < bids.prices().length && bids.prices()[bid] >= asks.prices()[0]) {
            demand = add(demand, bids.quantities()[bid++]);
        }
        final AuctionPrice best = new AuctionPrice();
        long supply = 0;
        int ask = 0;
        bid--;
        while (bid >= 0) {
            final long bidPrice = bids.prices()[bid];
            final boolean hasAsk = ask < asks.prices().length;
            final long candidate = hasAsk ? Math.min(asks.prices()[ask], bidPrice) : bidPrice;
            if (hasAsk && asks.prices()[ask] == candidate) {
                supply = add(supply, asks.quantities()[ask++]);
            }
            best.consider(candidate, demand, supply, lastPrice);
            if (bidPrice == candidate) {
                demand -= bids.quantities()[bid--];
            }
        }
        return new IndicativeAuction(best.price(), best.volume(), best.surplus());
    }

    private static long add(final long a, final long b) {
        final long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }
}
