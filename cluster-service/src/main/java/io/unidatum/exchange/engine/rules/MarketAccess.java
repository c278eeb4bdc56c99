package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Checks orders against an instrument's trading status and purge. Callers may skip it for an unrestricted one. */
public final class MarketAccess {
    private MarketAccess() {}

    /**
     * Checks a new order.
     *
     * @param waits whether the order waits for a trigger.
     * @param mayRest whether an unmatched remainder would rest in the book.
     * @param postOnly whether the order is post-only. Such an order gets a different rejection if it would take.
     * @param ticks the limit price, if any.
     * @return NONE, or the reject reason.
     */
    public static RejectReason checkNew(
            final Instrument instrument,
            final boolean waits,
            final boolean mayRest,
            final boolean postOnly,
            final BookSide side,
            final long ticks) {
        return check(instrument, waits, mayRest, !postOnly && wouldTake(instrument, side, ticks));
    }

    /** Checks a new order against the best price level on the opposite side, which is null if that side is empty. */
    public static RejectReason checkNew(final OrderRecords orders, final int order, final PriceLevel best) {
        final boolean takes = !orders.has(order, OrderFlag.POST_ONLY)
                && wouldTake(orders.instrument(order), best, orders.side(order), orders.price(order));
        return check(orders.instrument(order), orders.isConditional(order), orders.mayRest(order), takes);
    }

    private static RejectReason check(
            final Instrument instrument, final boolean waits, final boolean mayRest, final boolean takes) {
        if (instrument.isClosedByPurge()) {
            return RejectReason.OVERLOADED;
        }
        return switch (instrument.status()) {
            case HALTED -> RejectReason.INSTRUMENT_HALTED;
            case CANCEL_ONLY -> RejectReason.INSTRUMENT_CANCEL_ONLY;
            case AUCTION -> waits || mayRest ? RejectReason.NONE : RejectReason.INSTRUMENT_IN_AUCTION;
            case POST_ONLY -> waits || mayRest && !takes ? RejectReason.NONE : RejectReason.INSTRUMENT_POST_ONLY;
            default -> RejectReason.NONE;
        };
    }

    /**
     * Checks an amendment.
     *
     * @param keepsPriority whether it only reduces a resting order.
     * @return NONE, or the reject reason.
     */
    public static RejectReason checkAmend(
            final OrderRecords orders,
            final int order,
            final boolean postOnly,
            final boolean waits,
            final boolean keepsPriority,
            final long newTicks) {
        final Instrument instrument = orders.instrument(order);
        if (keepsPriority && instrument.status() != InstrumentStatus.HALTED) {
            return RejectReason.NONE;
        }
        return checkNew(instrument, waits, true, postOnly, orders.side(order), newTicks);
    }

    /** Whether an order at this price would trade immediately against the best opposite level. */
    public static boolean wouldTake(final Instrument instrument, final BookSide side, final long ticks) {
        return wouldTake(instrument, instrument.book.best(side.opposite()), side, ticks);
    }

    /** Whether an order would take liquidity from the opposite side's best level, which may be null. */
    public static boolean wouldTake(
            final Instrument instrument, final PriceLevel best, final BookSide side, final long ticks) {
        if (instrument.status() == InstrumentStatus.AUCTION) {
            return false;
        }
        return best != null && (side == BookSide.BUY ? best.price() <= ticks : best.price() >= ticks);
    }
}
