package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;

/**
 * Limits how far an instrument can trade from its reference price before it halts. The reference is the last price at
 * the start of the command, so a whole trigger cascade is measured from its starting point. Within a command, only an
 * auction sets a new reference.
 */
public final class PriceCollar {
    private PriceCollar() {}

    /**
     * Returns the worst price at which an order may trade: the tighter of its own limit and the collar. Call before
     * each execution in an instrument that has a collar.
     */
    public static long worstTicks(final OrderRecords orders, final int order, final long commandNumber) {
        final Instrument instrument = orders.instrument(order);
        final long reference = instrument.collarReference(commandNumber);
        if (instrument.collar() == 0 || reference == 0) {
            return orders.price(order);
        }
        final long width = Money.share(reference, instrument.collar());
        final long highest = Money.addSaturating(reference, width) / instrument.tickSize();
        final long lowest = -Math.floorDiv(width - reference, instrument.tickSize());
        // The collar applies in both directions. If the best opposite price is too favourable, nothing trades.
        final PriceLevel best = instrument.book.best(orders.side(order).opposite());
        if (orders.side(order) == BookSide.BUY) {
            return best != null && best.price() < lowest
                    ? Math.min(orders.price(order), best.price() - 1)
                    : Math.min(orders.price(order), highest);
        }
        return best != null && best.price() > highest
                ? Math.max(orders.price(order), best.price() + 1)
                : Math.max(orders.price(order), lowest);
    }

    /**
     * Whether the collar stopped an order that could otherwise have kept trading.
     *
     * @param order a matched order that has open quantity and is not resting.
     */
    public static boolean hasStopped(final OrderRecords orders, final int order, final long worstTicks) {
        return worstTicks != orders.price(order) && reaches(orders, order);
    }

    private static boolean reaches(final OrderRecords orders, final int order) {
        final PriceLevel best =
                orders.instrument(order).book.best(orders.side(order).opposite());
        return best != null
                && (orders.side(order) == BookSide.BUY
                        ? best.price() <= orders.price(order)
                        : best.price() >= orders.price(order));
    }
}
