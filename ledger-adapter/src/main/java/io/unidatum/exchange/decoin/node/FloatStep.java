package io.unidatum.exchange.decoin.node;

/** Allows for rounding in the node's balances. They are floating-point numbers, exact only up to 2^53. */
public final class FloatStep {
    private static final long EXACT = 1L << 53;

    private FloatStep() {}

    /** Returns the maximum rounding error of a reported balance, in base units; 0 if it is exact. */
    public static long of(final long balance) {
        return Math.abs(balance) <= EXACT ? 0 : (long) Math.ulp((double) balance);
    }

    /** Whether a reported balance is within the bounds, allowing for rounding. All values are in base units. */
    public static boolean isWithin(final long reported, final long min, final long max) {
        final long step = of(reported);
        return reported >= min - step && reported - step <= max;
    }
}
