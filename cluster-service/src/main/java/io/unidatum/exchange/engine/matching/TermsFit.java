package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.protocol.TrailingRules;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;

/** Decides which of an instrument's open orders survive a new tick and lot. Changes nothing. */
final class TermsFit {
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final StopLosses stopLosses;

    /** The smallest number of present ticks that makes a whole number of new ticks, and likewise for lots. */
    private final long tickStep;

    private final long lotStep;
    private final long newTickSize;
    private final Instrument instrument;
    private final boolean roundsDerivedPrices;

    TermsFit(
            final ExchangeState state,
            final StopLosses stopLosses,
            final Instrument instrument,
            final long newTickSize,
            final long newLotSize) {
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.stopLosses = stopLosses;
        this.newTickSize = newTickSize;
        this.instrument = instrument;
        roundsDerivedPrices = state.roundsDerivedPrices();
        tickStep = newTickSize / greatestCommonDivisor(newTickSize, instrument.tickSize());
        lotStep = newLotSize / greatestCommonDivisor(newLotSize, instrument.lotSize());
    }

    /**
     * Whether an order must be cancelled, because it does not fit or because it depends on an order that does not fit.
     */
    boolean isLost(final int order) {
        if (isLostInPair(order)) {
            return true;
        }
        final int exit = lists.openExit(order);
        if (exit != NO_ORDER) {
            return isLostInPair(exit) && (terms.linked(exit) == NO_ORDER || isLostInPair(terms.linked(exit)));
        }
        return orders.has(order, OrderFlag.PENDING) && !fits(lists.openEntry(order));
    }

    /**
     * Returns an order's price after the change, in present ticks. The owner of a market order did not choose its
     * protection price, so that price is tightened until it fits. A tighter price never needs a larger hold.
     */
    long fittedTicks(final int order) {
        if (!roundsDerivedPrices) {
            return ticksOfVersion12(order);
        }
        final long ticks = orders.price(order);
        if (!orders.isMarket(order)) {
            return ticks;
        }
        return orders.isBuy(order) ? roundDown(ticks) : roundUp(ticks);
    }

    /**
     * Returns an order's trigger after the change, in present ticks. A trailing stop's trigger is rounded down. It is
     * rounded up instead if the last price would otherwise trigger a waiting buy.
     */
    long fittedStopTicks(final int order) {
        final long ticks = terms.stopTicks(order);
        if (!roundsDerivedPrices || orders.type(order) != OrderType.TRAILING_STOP) {
            return ticks;
        }
        final long lower = ticks - ticks % tickStep;
        final boolean wouldTrigger = orders.isBuy(order)
                && terms.waitingPlace(order) == OrderPlace.WAITING
                && instrument.price(lower) <= instrument.lastPrice();
        return wouldTrigger ? roundUp(ticks) : roundDown(ticks);
    }

    /** Returns a trailing stop's peak after the change, in present ticks. */
    long fittedPeak(final int order) {
        final long ticks = terms.trailingPeak(order);
        return roundsDerivedPrices && ticks != 0
                ? TrailingRules.peakAfterTickChange(ticks, instrument.tickSize(), newTickSize)
                : ticks;
    }

    /** A price that would become zero is returned unchanged, and so does not fit. */
    private long roundDown(final long ticks) {
        return ticks < tickStep ? ticks : ticks - ticks % tickStep;
    }

    /** A price that would exceed 63 bits is returned unchanged, and so does not fit. */
    private long roundUp(final long ticks) {
        final long missing = Math.floorMod(-ticks, tickStep);
        return missing > instrument.ticks(Long.MAX_VALUE) - ticks ? ticks : ticks + missing;
    }

    /**
     * Encoding version 12 moves only the protection price of a conditional order outside the book, towards its trigger.
     */
    private long ticksOfVersion12(final int order) {
        final long ticks = orders.price(order);
        final long excess = ticks % tickStep;
        if (excess == 0 || !orders.isMarket(order) || !orders.isConditional(order) || orders.isResting(order)) {
            return ticks;
        }
        final long stopTicks = terms.stopTicks(order);
        if (orders.isBuy(order)) {
            return ticks > stopTicks ? ticks - excess : ticks;
        }
        return ticks < stopTicks ? ticks - excess + tickStep : ticks;
    }

    private boolean isLostInPair(final int order) {
        final int otherLeg = terms.linked(order);
        return !fits(order)
                || otherLeg != NO_ORDER
                        && !fits(otherLeg)
                        && !stopLosses.outlivesCancel(order, CancelReason.MARKET_CHANGED);
    }

    private boolean fits(final int order) {
        final long promisedLots = lists.contains(order) ? lists.promisedLots(terms.holder(order)) : 0;
        return fittedStopTicks(order) % tickStep == 0
                && fittedTicks(order) % tickStep == 0
                && fittedPeak(order) % tickStep == 0
                && terms.trailingOffset(order) % newTickSize == 0
                && orders.leaves(order) % lotStep == 0
                && orders.filledLots(order) % lotStep == 0
                && orders.display(order) % lotStep == 0
                && orders.visible(order) % lotStep == 0
                && promisedLots % lotStep == 0;
    }

    private static long greatestCommonDivisor(final long a, final long b) {
        return b == 0 ? a : greatestCommonDivisor(b, a % b);
    }
}
