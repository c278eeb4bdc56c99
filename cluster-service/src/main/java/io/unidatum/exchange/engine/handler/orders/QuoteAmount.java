package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OverdueOrders;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;

/** Converts the quote amount of a market buy, including fees, into a quantity. */
final class QuoteAmount {
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final OverdueOrders overdue;
    private final ReplacedOrders replaced;

    QuoteAmount(final ExchangeState state, final ReplacedOrders replaced) {
        this.orders = state.orders;
        this.terms = state.terms;
        this.overdue = state.overdue;
        this.replaced = replaced;
    }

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
    long lots(
            final int order,
            final long worstTicks,
            final long maxLots,
            final long maxOrders,
            final boolean displayedOnly) {
        final Instrument instrument = orders.instrument(order);
        long rest = notional(terms.quoteAmount(order), orders.takerRate(order));
        long lots = 0;
        long steps = maxOrders;
        PriceLevel level = instrument.book.best(BookSide.SELL);
        while (level != null && level.price() <= worstTicks && lots < maxLots && steps > 0) {
            // This cannot overflow: an order rests here, so one lot at this price fits in 63 bits.
            final long lotPrice = level.price() * instrument.notionalPerTickLot();
            final long affordable = rest / lotPrice;
            final long onOffer = onOffer(level, steps, order, affordable, displayedOnly);
            if (affordable < onOffer) {
                return Math.min(lots + affordable, maxLots);
            }
            lots += onOffer;
            steps -= level.orderCount();
            rest -= onOffer * lotPrice;
            level = instrument.book.worse(BookSide.SELL, level);
        }
        final long worstLotPrice = Money.multiply(worstTicks, instrument.notionalPerTickLot());
        final long beyond = worstLotPrice == Money.OVERFLOW ? 0 : rest / worstLotPrice;
        return lots >= maxLots ? maxLots : lots + Math.min(beyond, maxLots - lots);
    }

    /** Returns the largest notional whose cost, including the fee, is covered by the amount. */
    static long notional(final long amount, final int rate) {
        final long whole = Money.PARTS_PER_MILLION + rate;
        return amount / whole * Money.PARTS_PER_MILLION + amount % whole * Money.PARTS_PER_MILLION / whole;
    }

    /** Sums a level's tradable lots, stopping as soon as they exceed the affordable quantity. */
    private long onOffer(
            final PriceLevel level,
            final long maxOrders,
            final int order,
            final long affordable,
            final boolean displayedOnly) {
        final boolean withoutOwn = orders.prevention(order) == Prevention.CANCEL_OLDEST;
        long lots = 0;
        int maker = level.firstIndex();
        for (long i = 0; i < maxOrders && maker != NO_ORDER && lots <= affordable; i++, maker = orders.next(maker)) {
            final boolean isOwn = orders.owner(maker) == orders.owner(order);
            final boolean isSkipped = orders.isGuarded(maker) || overdue.affect(maker);
            if (!isSkipped && !(isOwn && (withoutOwn || replaced.contains(maker)))) {
                lots += displayedOnly && !isOwn ? orders.visible(maker) : orders.leaves(maker);
            }
        }
        return lots;
    }
}
