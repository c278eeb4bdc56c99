package io.unidatum.exchange.protocol;

import java.math.BigDecimal;

/** Converts exactly between decimal text and fixed-point integers with 8 decimal places. Thread safe. */
public final class Decimal8 {
    /** The fixed-point value of 1. Prices, quantities and amounts are multiples of 10<sup>-8</sup>. */
    public static final long ONE = 100_000_000L;

    /** Number of decimal places. */
    public static final int DECIMALS = 8;

    private static final int MAX_TEXT_LENGTH = 40;

    /** The longest formatted value consists of a sign, 11 integer digits, a decimal point and 8 decimals. */
    private static final int MAX_FORMATTED_LENGTH = 21;

    private Decimal8() {}

    /**
     * Parses a decimal such as {@code 100.5} or {@code 1e-3}.
     *
     * @return the value in units of 10<sup>-8</sup>.
     * @throws NumberFormatException if it is not a decimal number.
     * @throws ArithmeticException if it has more than 8 decimals or does not fit into 64 bits.
     */
    public static long parse(final String text) {
        if (text.length() > MAX_TEXT_LENGTH) {
            throw new NumberFormatException("longer than " + MAX_TEXT_LENGTH + " characters");
        }
        return fromBigDecimal(new BigDecimal(text));
    }

    /**
     * Converts a decimal.
     *
     * @return the value in units of 10<sup>-8</sup>.
     * @throws ArithmeticException if it has more than 8 decimals or does not fit into 64 bits.
     */
    public static long fromBigDecimal(final BigDecimal value) {
        // An extreme scale would make the conversion below build a huge number.
        if (value.scale() < -20 || value.scale() > 60) {
            throw new ArithmeticException("out of range");
        }
        return value.movePointRight(DECIMALS).longValueExact();
    }

    /** Converts a value in units of 10<sup>-8</sup> to a decimal with a scale of 8. */
    public static BigDecimal toBigDecimal(final long value) {
        return BigDecimal.valueOf(value, DECIMALS);
    }

    /**
     * Formats a value without trailing zeros: {@code 100.5}, {@code 3}, {@code -0.00000001}.
     *
     * @param value in units of 10<sup>-8</sup>.
     */
    public static String format(final long value) {
        final long whole = value / ONE;
        int fraction = (int) Math.abs(value % ONE);
        if (fraction == 0) {
            return Long.toString(whole);
        }
        final StringBuilder text = new StringBuilder(MAX_FORMATTED_LENGTH);
        if (value < 0 && whole == 0) {
            text.append('-');
        }
        text.append(whole).append('.');
        for (long digit = ONE / 10; fraction > 0; digit /= 10) {
            text.append((char) ('0' + fraction / digit));
            fraction %= (int) digit;
        }
        return text.toString();
    }
}
