package io.unidatum.exchange.protocol;

import java.math.BigInteger;

/**
 * The arithmetic of trailing stops. No event reports a move of a trigger, so readers of the event journal compute it
 * with the same methods as the state machine. Stateless.
 */
public final class TrailingRules {
    /** Stands for a trigger that exceeds 63 bits. */
    public static final long OVERFLOW = -1;

    private static final long PARTS_PER_MILLION = 1_000_000;

    private TrailingRules() {}

    /**
     * Returns the peak of a new order, in ticks. A last price between two ticks is rounded so that it does not trigger
     * the order.
     */
    public static long firstPeak(final boolean isBuy, final long lastPrice, final long tickSize) {
        return isBuy ? (lastPrice - 1) / tickSize + 1 : lastPrice / tickSize;
    }

    /**
     * Computes the trigger at an order's distance from a peak, rounded towards the peak.
     *
     * @param offset the distance as a price; used only if the rate is 0.
     * @param rate the distance in parts per million of the peak.
     * @return the trigger in ticks; 0 if a sell's is not positive; {@link #OVERFLOW} if a buy's exceeds 63 bits.
     */
    public static long trigger(
            final boolean isBuy, final long peakTicks, final long tickSize, final long offset, final int rate) {
        final long peak = peakTicks * tickSize;
        final long distance = rate == 0
                ? offset
                : peak / PARTS_PER_MILLION * rate + peak % PARTS_PER_MILLION * rate / PARTS_PER_MILLION;
        if (isBuy) {
            return distance > Long.MAX_VALUE - peak ? OVERFLOW : (peak + distance) / tickSize;
        }
        return distance >= peak ? 0 : peakTicks - distance / tickSize;
    }

    /**
     * Rounds a peak down to a price that is a multiple of both the old and the new tick. A peak that would become zero
     * is returned unchanged. Allocates.
     *
     * @return the peak in old ticks.
     */
    public static long peakAfterTickChange(final long peakTicks, final long oldTickSize, final long newTickSize) {
        final BigInteger common = BigInteger.valueOf(oldTickSize).gcd(BigInteger.valueOf(newTickSize));
        final long step = newTickSize / common.longValue();
        return peakTicks < step ? peakTicks : peakTicks - peakTicks % step;
    }
}
