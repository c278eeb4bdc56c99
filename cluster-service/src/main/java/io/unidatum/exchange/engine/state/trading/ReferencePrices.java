package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the reference prices that bound market orders. At each full second of cluster time, an open instrument's
 * reference price takes one step towards its target, which is the last price, moved into the spread. The steps of a
 * minute add up to at most one protection band.
 *
 * <p>The steps need no timer and write no event. A target changes only in an entry of the Raft log, so the steps that
 * are due can be taken just before the next entry, with the target that has held since the previous one.
 */
public final class ReferencePrices {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int STEPS_PER_BAND = 60;

    /** Bounds the work after a long pause in the Raft log. */
    private static final int MAX_STEPS = 3_600;

    /** Includes every instrument whose reference price may have to move. Not part of the replicated state. */
    private final List<Instrument> tracked = new ArrayList<>();

    ReferencePrices() {}

    /** Takes the steps that lie between two cluster times. No instrument may have changed since the first time. */
    public void advance(final long fromNs, final long toNs) {
        final long fromSecond = fromNs / SECOND_NS;
        final long toSecond = toNs / SECOND_NS;
        if (fromSecond == toSecond) {
            return;
        }
        for (int i = tracked.size() - 1; i >= 0; i--) {
            if (move(tracked.get(i), fromSecond, Math.min(toSecond, fromSecond + MAX_STEPS))) {
                untrack(i);
            }
        }
    }

    /**
     * Returns a share of a price, but at least one tick. Without that minimum, a price of a few ticks could neither
     * move nor reach the other side of the spread.
     */
    public static long width(final Instrument instrument, final long price, final int partsPerMillion) {
        return Math.max(Money.share(price, partsPerMillion), instrument.tickSize());
    }

    /** Called for a new instrument, and for an untracked instrument that changes. */
    void track(final Instrument instrument) {
        instrument.isReferenceTracked(true);
        tracked.add(instrument);
    }

    private void untrack(final int index) {
        tracked.get(index).isReferenceTracked(false);
        tracked.set(index, tracked.get(tracked.size() - 1));
        tracked.remove(tracked.size() - 1);
    }

    /** Returns whether the reference price will now stay as it is until the instrument changes. */
    private static boolean move(final Instrument instrument, final long fromSecond, final long toSecond) {
        // The book of a market that is not open shows no fair price: it may be crossed, and nobody can trade on it.
        if (instrument.referencePrice() == 0 || instrument.publishedStatus() != InstrumentStatus.OPEN) {
            return true;
        }
        final long target = target(instrument);
        long price = instrument.referencePrice();
        for (long second = fromSecond + 1; second <= toSecond && price != target; second++) {
            final long step = Math.min(step(instrument, price, price < target, second), Math.abs(target - price));
            price += price < target ? step : -step;
        }
        instrument.referencePrice(price);
        return price == target;
    }

    private static long target(final Instrument instrument) {
        final PriceLevel bid = instrument.book.best(BookSide.BUY);
        final PriceLevel ask = instrument.book.best(BookSide.SELL);
        final long lowest = bid == null ? 0 : instrument.price(bid.price());
        final long highest = ask == null ? Long.MAX_VALUE : instrument.price(ask.price());
        return Math.min(Math.max(instrument.lastPrice(), lowest), highest);
    }

    private static long step(final Instrument instrument, final long price, final boolean rises, final long second) {
        final int band = instrument.protectionBand();
        // Rising steps compound, so they use the rate at which a minute's rise stays within one band.
        final int rate = rises ? (int) (band * Money.PARTS_PER_MILLION / (Money.PARTS_PER_MILLION + band)) : band;
        // Adding the second spreads the division's remainder over the minute, so that a narrow band still moves.
        return Money.addSaturating(width(instrument, price, rate), second % STEPS_PER_BAND) / STEPS_PER_BAND;
    }
}
