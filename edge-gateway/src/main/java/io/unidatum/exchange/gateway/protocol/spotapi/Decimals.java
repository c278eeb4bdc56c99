package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Pattern;

/**
 * Formats and parses spot API amounts. Responses always have 8 decimals; requests may use any decimal notation.
 * Stateless.
 */
public final class Decimals {
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{0,30})?([eE][+-]?[0-9]{1,3})?");

    private Decimals() {}

    /** Formats units of 10<sup>-8</sup> with 8 decimals, such as {@code 100.50000000}. */
    public static String text(final long value) {
        if (value < 0) {
            return Decimal8.toBigDecimal(value).toPlainString();
        }
        final char[] digits = new char[20];
        int start = digits.length;
        long rest = value;
        for (int i = 0; i < Decimal8.DECIMALS; i++) {
            digits[--start] = (char) ('0' + rest % 10);
            rest /= 10;
        }
        digits[--start] = '.';
        do {
            digits[--start] = (char) ('0' + rest % 10);
            rest /= 10;
        } while (rest != 0);
        return new String(digits, start, digits.length - start);
    }

    /** Formats an amount that may exceed 64 bits. Null, meaning unknown, is formatted as 0. */
    public static String text(final BigInteger value) {
        return value == null ? text(0) : new BigDecimal(value, Decimal8.DECIMALS).toPlainString();
    }

    /**
     * Parses an amount. Floating-point noise, as in {@code 99.85000000000001}, is rounded away.
     *
     * @return units of 10<sup>-8</sup>, 0 or more.
     * @throws io.unidatum.exchange.gateway.api.ApiException 400 if it is invalid or has more than 8 decimals.
     */
    static long parse(final String text, final String name) {
        final long plain = Amounts.plain(text);
        if (plain >= 0) {
            return plain;
        }
        if (!DECIMAL.matcher(text).matches()) {
            throw ApiError.badRequest("INVALID_PARAMETER", name + " is not a decimal number");
        }
        final BigDecimal value = new BigDecimal(text);
        try {
            final long units = Amounts.units(value.signum() == 0 ? BigDecimal.ZERO : value);
            if (units >= 0) {
                return units;
            }
        } catch (final ArithmeticException ex) {
            throw ApiError.badRequest("BAD_PRECISION", name + " has more than 8 decimals or is out of range");
        }
        throw ApiError.badRequest("INVALID_PARAMETER", name + " must not be below 0");
    }
}
