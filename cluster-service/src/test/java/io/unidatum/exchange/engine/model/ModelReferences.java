package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;

/** Models the reference prices, which bound market orders from encoding version 14 on. */
final class ModelReferences {
    private static final long HOUR = 3_600;

    private final ModelState state;

    ModelReferences(final ModelState state) {
        this.state = state;
    }

    /** Moves the reference price of every open market, for each full second between the model's time and another. */
    void advanceTo(final long time) {
        final long first = state.time / ModelState.SECOND + 1;
        final long last = Math.min(time / ModelState.SECOND, first + HOUR - 1);
        for (final ModelInstrument instrument : state.instruments.values()) {
            if (first <= last && isBounded(instrument) && instrument.publishedStatus == InstrumentStatus.OPEN) {
                final long target = target(instrument);
                for (long second = first; second <= last && instrument.reference != target; second++) {
                    step(instrument, target, second);
                }
            }
        }
    }

    /** Returns a price, or the end of the band around the reference price if the price is worse for the order. */
    BigInteger bound(final ModelOrder order, final BigInteger price) {
        final ModelInstrument instrument = order.instrument;
        if (!isBounded(instrument)) {
            return price;
        }
        final BigInteger reference = Exact.of(instrument.reference);
        final BigInteger tick = Exact.of(instrument.tick);
        final BigInteger width = width(instrument, instrument.band);
        if (order.isBuy()) {
            final BigInteger highest = reference.add(width);
            return price.min(highest.subtract(highest.mod(tick)));
        }
        final BigInteger lowest = reference.subtract(width);
        return price.max(lowest.add(lowest.negate().mod(tick)));
    }

    private boolean isBounded(final ModelInstrument instrument) {
        return state.encodingVersion >= 14 && instrument.reference != 0;
    }

    private long target(final ModelInstrument instrument) {
        final ModelOrder bid = state.best(instrument, Side.BUY);
        final ModelOrder ask = state.best(instrument, Side.SELL);
        if (bid != null && instrument.lastPrice < bid.price) {
            return bid.price;
        }
        return ask != null && instrument.lastPrice > ask.price ? ask.price : instrument.lastPrice;
    }

    private static void step(final ModelInstrument instrument, final long target, final long second) {
        final boolean rises = target > instrument.reference;
        final long rate = rises ? 1_000_000L * instrument.band / (1_000_000L + instrument.band) : instrument.band;
        final BigInteger step =
                width(instrument, (int) rate).add(Exact.of(second % 60)).divide(Exact.of(60));
        final BigInteger reference = Exact.of(instrument.reference);
        instrument.reference = rises
                ? reference.add(step).min(Exact.of(target)).longValueExact()
                : reference.subtract(step).max(Exact.of(target)).longValueExact();
    }

    private static BigInteger width(final ModelInstrument instrument, final int partsPerMillion) {
        return Exact.of(Math.max(Exact.share(instrument.reference, partsPerMillion), instrument.tick));
    }
}
