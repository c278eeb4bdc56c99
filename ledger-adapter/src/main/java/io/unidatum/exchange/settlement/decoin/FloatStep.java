package io.unidatum.exchange.settlement.decoin;

/** The node tells balances as floats, which are exact up to 2^53 and further apart the larger they are. */
public final class FloatStep {
    private static final long EXACT = 1L << 53;

    private FloatStep() {}

    /** How far a balance that the node tells can be from the truth, in base units; 0 where floats are exact. */
    public static long of(final long balance) {
        return Math.abs(balance) <= EXACT ? 0 : (long) Math.ulp((double) balance);
    }

    /** Whether rounding explains that a balance which the node tells is within bounds; all in base units. */
    public static boolean isWithin(final long told, final long least, final long most) {
        final long step = of(told);
        return told >= least - step && told - step <= most;
    }
}
