package io.unidatum.exchange.engine;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/** What an instrument's status lets through. OPEN lets all through, so it need be asked only of others. */
final class MarketAccess {
    private MarketAccess() {}

    /**
     * A new order.
     *
     * @param waits whether it waits for a trigger first.
     * @param mayRest whether what is not matched at once rests.
     * @param postOnly whether it is flagged so: then would-be takers have a reject of their own.
     * @param ticks its limit price, if it has one.
     * @return NONE, or the reject.
     */
    static RejectReason checkNew(
            final Instrument instrument,
            final boolean waits,
            final boolean mayRest,
            final boolean postOnly,
            final BookSide side,
            final long ticks) {
        return check(instrument, waits, mayRest, !postOnly && wouldTake(instrument, side, ticks));
    }

    /** As above, given the best level that the order would meet, or null. */
    static RejectReason checkNew(final EngineOrder order, final PriceLevel best) {
        final boolean takes =
                !order.has(OrderFlag.POST_ONLY) && wouldTake(order.instrument, best, order.side(), order.price());
        return check(order.instrument, order.isConditional(), order.mayRest, takes);
    }

    private static RejectReason check(
            final Instrument instrument, final boolean waits, final boolean mayRest, final boolean takes) {
        return switch (instrument.status) {
            case HALTED -> RejectReason.INSTRUMENT_HALTED;
            case CANCEL_ONLY -> RejectReason.INSTRUMENT_CANCEL_ONLY;
            case AUCTION -> waits || mayRest ? RejectReason.NONE : RejectReason.INSTRUMENT_IN_AUCTION;
            case POST_ONLY -> waits || mayRest && !takes ? RejectReason.NONE : RejectReason.INSTRUMENT_POST_ONLY;
            default -> RejectReason.NONE;
        };
    }

    /**
     * An amendment.
     *
     * @param keepsPriority whether it rests and is only made smaller.
     * @return NONE, or the reject.
     */
    static RejectReason checkAmend(
            final EngineOrder order,
            final boolean postOnly,
            final boolean waits,
            final boolean keepsPriority,
            final long newTicks) {
        final Instrument instrument = order.instrument;
        if (keepsPriority && instrument.status != InstrumentStatus.HALTED) {
            return RejectReason.NONE;
        }
        return checkNew(instrument, waits, true, postOnly, order.side(), newTicks);
    }

    /** Whether an order at a price would trade at once: the other side's best is at it or within it. */
    static boolean wouldTake(final Instrument instrument, final BookSide side, final long ticks) {
        return wouldTake(instrument, instrument.book.best(side.opposite()), side, ticks);
    }

    /** As above, given the other side's best level, or null. */
    static boolean wouldTake(
            final Instrument instrument, final PriceLevel best, final BookSide side, final long ticks) {
        if (instrument.status == InstrumentStatus.AUCTION) {
            return false;
        }
        return best != null && (side == BookSide.BUY ? best.price() <= ticks : best.price() >= ticks);
    }
}
