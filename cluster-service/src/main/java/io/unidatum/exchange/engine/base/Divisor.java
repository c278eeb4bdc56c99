package io.unidatum.exchange.engine.base;

/**
 * A tick or lot size. A 64-bit division takes up to 90 cycles on common server processors, so multiples of the size are
 * recognised and divided by multiplying with its inverse modulo 2<sup>64</sup> (Granlund and Montgomery, "Division by
 * Invariant Integers using Multiplication", section 9).
 */
public final class Divisor {
    /** Each step of Newton's iteration doubles the number of correct bits, of which there are three at first. */
    private static final int NEWTON_STEPS = 5;

    /** The greatest quotient of any amount: more units than this exceed 63 bits. */
    public final long maxQuotient;

    private final long size;
    private final long inverseOfOddPart;
    private final int trailingZeros;

    /** The size must be positive. */
    public Divisor(final long size) {
        this.size = size;
        maxQuotient = Long.MAX_VALUE / size;
        trailingZeros = Long.numberOfTrailingZeros(size);
        final long odd = size >>> trailingZeros;
        long inverse = odd;
        for (int i = 0; i < NEWTON_STEPS; i++) {
            inverse *= 2 - odd * inverse;
        }
        inverseOfOddPart = inverse;
    }

    /** Whether a value is a non-negative multiple of the size. */
    public boolean divides(final long value) {
        return isQuotient(divideExactly(value));
    }

    /** Returns {@code value / size} for any value, quickly if the size {@link #divides} it. */
    public long divide(final long value) {
        final long quotient = divideExactly(value);
        return isQuotient(quotient) ? quotient : value / size;
    }

    /**
     * Returns {@code value / size} for a value that the size {@link #divides}. As this is a bijection, it maps all
     * other values to numbers that are not quotients.
     */
    public long divideExactly(final long value) {
        return Long.rotateRight(value * inverseOfOddPart, trailingZeros);
    }

    private boolean isQuotient(final long candidate) {
        return candidate >= 0 && candidate <= maxQuotient;
    }
}
