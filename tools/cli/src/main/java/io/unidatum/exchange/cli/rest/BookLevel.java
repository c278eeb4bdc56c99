package io.unidatum.exchange.cli.rest;

import io.unidatum.exchange.protocol.Decimal8;
import java.util.Map;
import java.util.NavigableMap;

/** A price level. Price and quantity have 8 decimals; both are 0 in {@code NONE}, which represents an empty side. */
public record BookLevel(long price, long quantity) {
    public static final BookLevel NONE = new BookLevel(0, 0);

    /** Returns the first level of a price-to-quantity map sorted best first, or {@link #NONE} if it is empty. */
    public static BookLevel bestOf(final NavigableMap<Long, Long> side) {
        final Map.Entry<Long, Long> best = side.firstEntry();
        return best == null ? NONE : new BookLevel(best.getKey(), best.getValue());
    }

    @Override
    public String toString() {
        return quantity == 0 ? "-" : Decimal8.format(quantity) + "@" + Decimal8.format(price);
    }
}
