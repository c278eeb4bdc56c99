package io.unidatum.exchange.engine.base;

/** Exact arithmetic on non-negative amounts. Overflow returns a sentinel instead of wrapping. */
public final class Money {
    public static final long OVERFLOW = -1;

    public static final long PARTS_PER_MILLION = 1_000_000;
    private static final long UNITS_PER_ONE = 100_000_000;
    /** Three notionals of this size, each times a rate of up to 17 bits, add up to less than 63 bits. */
    private static final int SMALL_NOTIONAL_BITS = 44;

    private Money() {}

    /** The product of two amounts; OVERFLOW if it exceeds 63 bits, or if either is OVERFLOW. */
    public static long multiply(final long a, final long b) {
        final long low = a * b;
        return (a | b | low) < 0 || Math.multiplyHigh(a, b) != 0 ? OVERFLOW : low;
    }

    /** The sum of two amounts; OVERFLOW if it exceeds 63 bits, or if either is OVERFLOW. */
    public static long add(final long a, final long b) {
        final long sum = a + b;
        return (a | b | sum) < 0 ? OVERFLOW : sum;
    }

    /** The sum of two amounts, saturating at {@code Long.MAX_VALUE}. */
    public static long addSaturating(final long a, final long b) {
        final long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }

    /**
     * Returns the notional of one lot at a price of one tick, in base units of the quote asset.
     *
     * @return OVERFLOW if tick times lot is not a whole number of quote base units, or exceeds 63 bits.
     */
    public static long notionalPerTickLot(final long tickSize, final long lotSize) {
        final long tickOnes = tickSize / UNITS_PER_ONE;
        final long tickRest = tickSize % UNITS_PER_ONE;
        final long lotOnes = lotSize / UNITS_PER_ONE;
        final long lotRest = lotSize % UNITS_PER_ONE;
        final long rests = tickRest * lotRest;
        if (rests % UNITS_PER_ONE != 0) {
            return OVERFLOW;
        }
        // Compute tickSize * lotSize / 10^8 from the whole and fractional parts, to avoid intermediate overflow.
        return add(add(multiply(tickOnes, lotSize), multiply(tickRest, lotOnes)), rests / UNITS_PER_ONE);
    }

    /**
     * The fee on the maker, taker and remaining notional: ceil((made x makerRate + taken x takerRate + rest x restRate)
     * / 10^6), exact although the products exceed 64 bits.
     *
     * @return the fee; at most 3/10 of 2^63, so never an overflow.
     */
    public static long fee(
            final long made,
            final int makerRate,
            final long taken,
            final int takerRate,
            final long rest,
            final int restRate) {
        if ((made | taken | rest) >>> SMALL_NOTIONAL_BITS == 0) {
            return roundUp(made * makerRate + taken * takerRate + rest * restRate);
        }
        final long whole = made / PARTS_PER_MILLION * makerRate
                + taken / PARTS_PER_MILLION * takerRate
                + rest / PARTS_PER_MILLION * restRate;
        final long parts = made % PARTS_PER_MILLION * makerRate
                + taken % PARTS_PER_MILLION * takerRate
                + rest % PARTS_PER_MILLION * restRate;
        return whole + roundUp(parts);
    }

    /** The fee on one notional, rounded up as in {@link #fee(long, int, long, int, long, int)}. */
    public static long fee(final long notional, final int rate) {
        if (notional >>> SMALL_NOTIONAL_BITS == 0) {
            return roundUp(notional * rate);
        }
        final long whole = notional / PARTS_PER_MILLION;
        return whole * rate + roundUp((notional - whole * PARTS_PER_MILLION) * rate);
    }

    private static long roundUp(final long parts) {
        return (parts + PARTS_PER_MILLION - 1) / PARTS_PER_MILLION;
    }

    /** Returns value x partsPerMillion / 10^6, rounded down. The rate must not exceed one million. */
    public static long share(final long value, final int partsPerMillion) {
        return value / PARTS_PER_MILLION * partsPerMillion
                + value % PARTS_PER_MILLION * partsPerMillion / PARTS_PER_MILLION;
    }
}
