package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OverdueOrders;

/** Converts the quote amount of a market buy, including fees, into a quantity. */
final class QuoteAmount {
    private QuoteAmount() {}

    /**
     * Returns the lots that the order's quote amount can buy. It walks the asks up to the worst price, and converts any
     * remainder at that price. Makers that might not trade are ignored, so the actual cost never exceeds the amount.
     * These are reduce-only and overdue orders, and the firm's own orders if they would be cancelled.
     *
     * @param order supplies the amount, owner, fee rate and self-trade prevention mode.
     * @param worstTicks the highest price at which the order may trade.
     * @param maxLots the upper bound on the result.
     * @param maxOrders the number of asks after which the walk ends.
     * @param displayedOnly whether to ignore other firms' hidden quantity, which a test order must not reveal.
     * @return the number of lots; 0 if the amount does not cover one.
     */
    static long lots(
            final EngineOrder order,
            final long worstTicks,
            final long maxLots,
            final long maxOrders,
            final ReplacedOrders replaced,
            final OverdueOrders overdue,
            final boolean displayedOnly) {
        final Instrument instrument = order.instrument;
        long rest = notional(order.quoteAmount, order.takerRate);
        long lots = 0;
        long orders = maxOrders;
        PriceLevel level = instrument.book.best(BookSide.SELL);
        while (level != null && level.price() <= worstTicks && lots < maxLots && orders > 0) {
            // This cannot overflow: an order rests here, so one lot at this price fits in 63 bits.
            final long lotPrice = level.price() * instrument.notionalPerTickLot;
            final long affordable = rest / lotPrice;
            final long onOffer = onOffer(level, orders, order, affordable, replaced, overdue, displayedOnly);
            if (affordable < onOffer) {
                return Math.min(lots + affordable, maxLots);
            }
            lots += onOffer;
            orders -= level.orderCount();
            rest -= onOffer * lotPrice;
            level = instrument.book.worse(BookSide.SELL, level);
        }
        final long worstLotPrice = Money.multiply(worstTicks, instrument.notionalPerTickLot);
        final long beyond = worstLotPrice == Money.OVERFLOW ? 0 : rest / worstLotPrice;
        return lots >= maxLots ? maxLots : lots + Math.min(beyond, maxLots - lots);
    }

    /** Returns the largest notional whose cost, including the fee, is covered by the amount. */
    static long notional(final long amount, final int rate) {
        final long whole = Money.PARTS_PER_MILLION + rate;
        return amount / whole * Money.PARTS_PER_MILLION + amount % whole * Money.PARTS_PER_MILLION / whole;
    }

    /** Sums a level's tradable lots, stopping as soon as they exceed the affordable quantity. */
    private static long onOffer(
            final PriceLevel level,
            final long maxOrders,
            final EngineOrder order,
            final long affordable,
            final ReplacedOrders replaced,
            final OverdueOrders overdue,
            final boolean displayedOnly) {
        final boolean withoutOwn = order.prevention() == Prevention.CANCEL_OLDEST;
        long lots = 0;
        BookOrder maker = level.first();
        for (long i = 0; i < maxOrders && maker != null && lots <= affordable; i++, maker = maker.behind()) {
            final boolean isOwn = maker.owner() == order.owner();
            final boolean isSkipped = maker.isGuarded() || overdue.affect((EngineOrder) maker);
            if (!isSkipped && !(isOwn && (withoutOwn || replaced.contains(maker)))) {
                lots += displayedOnly && !isOwn ? maker.visible() : maker.leaves();
            }
        }
        return lots;
    }
}
