package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.Side;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An order or a price level as the public sees it.
 *
 * @param id the order's public id; 0 for a level.
 * @param quantity 0 in an update that removes it.
 */
public record BookEntry(Side side, long price, long id, long quantity) {
    /** Sorts bids before asks, each in matching priority. */
    static final Comparator<BookEntry> BOOK_ORDER = Comparator.comparing(BookEntry::side)
            .thenComparingLong(entry -> entry.side == Side.BUY ? -entry.price : entry.price)
            .thenComparingLong(BookEntry::id);

    static List<BookEntry> of(final FeedMessage.Levels bids, final FeedMessage.Levels asks) {
        final List<BookEntry> entries = new ArrayList<>();
        for (int i = 0; i < bids.prices().length; i++) {
            entries.add(new BookEntry(Side.BUY, bids.prices()[i], 0, bids.quantities()[i]));
        }
        for (int i = 0; i < asks.prices().length; i++) {
            entries.add(new BookEntry(Side.SELL, asks.prices()[i], 0, asks.quantities()[i]));
        }
        return entries;
    }
}
