package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.state.VersionGates;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ReferencePrices;

/** Computes a market order's protection price, the worst price at which it may trade. */
public final class ProtectionPrice {
    private ProtectionPrice() {}

    /**
     * Offsets a price by the instrument's protection band, rounding towards that price.
     *
     * @param ticks the best opposite price or the trigger price.
     * @return the price in ticks, or {@link Money#OVERFLOW} if it is out of range.
     */
    public static long ticks(final Instrument instrument, final BookSide side, final long ticks) {
        final long band = Money.share(ticks, instrument.protectionBand());
        final long protection = side == BookSide.BUY ? Money.add(ticks, band) : ticks - band;
        return Money.multiply(protection, instrument.tickSize()) == Money.OVERFLOW ? Money.OVERFLOW : protection;
    }

    /**
     * Keeps a market order's price within one protection band of the instrument's reference price. Orders with a
     * trigger are exempt, because their owner has chosen the price from which they measure.
     *
     * @return the given price, or the end of the band if the given price is worse for the order.
     */
    public static long bound(
            final VersionGates gates, final Instrument instrument, final BookSide side, final long ticks) {
        final long reference = instrument.referencePrice();
        if (!gates.hasReferencePrices() || reference == 0) {
            return ticks;
        }
        final long width = ReferencePrices.width(instrument, reference, instrument.protectionBand());
        if (side == BookSide.SELL) {
            return Math.max(ticks, -Math.floorDiv(width - reference, instrument.tickSize()));
        }
        return Math.min(ticks, Money.addSaturating(reference, width) / instrument.tickSize());
    }
}
