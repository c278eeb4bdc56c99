package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.book.Auction;
import io.unidatum.exchange.engine.events.MarketEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;

/**
 * Uncrosses a book at the price that maximises volume. If cutting reduce-only orders leaves the book crossed, the
 * auction repeats at a new price.
 */
public final class CallAuction {
    private final Auction auction = new Auction();
    private final MarketEvents events;

    private final ExchangeState state;
    private final AuctionEntrants entrants;
    private long lowest;
    private long highest;

    public CallAuction(final MarketEvents events, final ExchangeState state, final AuctionEntrants entrants) {
        this.entrants = entrants;
        this.state = state;
        this.events = events;
    }

    /** Matches all crossing orders, and returns whether any trade occurred. */
    boolean uncross(final Instrument instrument) {
        entrants.enter(instrument);
        final long tradesBefore = state.nextTradeId();
        lowest = Long.MAX_VALUE;
        highest = 0;
        long reference = instrument.lastPrice() / instrument.tickSize();
        do {
            auction.find(instrument.book, reference);
            events.uncrossed(instrument, auction.price(), auction.volume(), auction.surplus());
            if (auction.volume() != 0) {
                reference = auction.price();
                final long before = state.nextTradeId();
                instrument.book.uncrossOnce(reference);
                if (state.nextTradeId() != before) {
                    lowest = Math.min(lowest, reference);
                    highest = Math.max(highest, reference);
                }
            }
        } while (instrument.book.isCrossed());
        entrants.leave(instrument);
        final boolean hasTraded = state.nextTradeId() != tradesBefore;
        if (hasTraded) {
            instrument.referencePrice(instrument.lastPrice());
        }
        return hasTraded;
    }

    /** Clears the book of the entrants of an auction that was interrupted and does not need to be resumed. */
    void abandon(final Instrument instrument) {
        entrants.leave(instrument);
    }

    /** Lowest price of the trades of the last auction, in ticks. */
    long lowest() {
        return lowest;
    }

    /** Highest price of the trades of the last auction, in ticks. */
    long highest() {
        return highest;
    }
}
