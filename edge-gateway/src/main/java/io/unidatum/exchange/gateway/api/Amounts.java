package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/** Converts amounts exactly between JSON and units of 10<sup>-8</sup>. Stateless and thread safe. */
public final class Amounts {
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{1,30})?([eE][+-]?[0-9]{1,3})?");
    private static final int MAX_TEXT_LENGTH = 40;
    private static final int MAX_PLAIN_LENGTH = 17;

    /** The reliable precision of a double. Further digits are floating-point noise. */
    private static final MathContext DOUBLE_PRECISION = new MathContext(15, RoundingMode.HALF_EVEN);

    private Amounts() {}

    /**
     * Reads an amount that may be a JSON number or a string.
     *
     * @param node the value; null or JSON null if it was not given.
     * @param code the error code for an invalid value.
     * @param absent the value to return if the field is absent.
     * @return units of 10<sup>-8</sup>.
     * @throws ApiException 400 if it is not a decimal, has more than 8 decimals or does not fit.
     */
    public static long parse(final JsonNode node, final String field, final String code, final long absent) {
        if (node == null || node.isNull() || node.isMissingNode()) {
            return absent;
        }
        try {
            if (node.isNumber()) {
                return units(node.decimalValue());
            }
            if (node.isTextual()) {
                return parseText(node.textValue());
            }
        } catch (final NumberFormatException ex) {
            throw ApiError.badRequest(code, field + " is not a decimal number: write it as 100.5 or \"100.5\"");
        } catch (final ArithmeticException ex) {
            throw ApiError.badRequest(
                    code, field + " has more than 8 decimals or is out of range: at most 8 decimals, below 92 billion");
        }
        throw ApiError.badRequest(code, field + " must be a number, or a string that contains one");
    }

    /**
     * Converts a decimal to base units. Floating-point noise, as in {@code 99.85000000000001}, is rounded away.
     *
     * @return units of 10<sup>-8</sup>.
     * @throws ArithmeticException if it has more than 8 decimals or does not fit.
     */
    public static long units(final BigDecimal value) {
        return Decimal8.fromBigDecimal(
                value.scale() > Decimal8.DECIMALS && value.precision() > DOUBLE_PRECISION.getPrecision()
                        ? value.round(DOUBLE_PRECISION)
                        : value);
    }

    /** Formats units of 10<sup>-8</sup> as a plain decimal without trailing zeros. */
    public static String text(final long value) {
        return Decimal8.format(value);
    }

    /** Formats an amount that may exceed 64 bits. */
    public static String text(final BigInteger value) {
        return value.bitLength() < Long.SIZE
                ? text(value.longValue())
                : new BigDecimal(value, Decimal8.DECIMALS).stripTrailingZeros().toPlainString();
    }

    /**
     * Formats the average fill price, rounded half up to 8 decimals, or returns null if the quantity is 0. Arguments
     * are in units of 10<sup>-8</sup>.
     */
    public static String averagePrice(final long notional, final long quantity) {
        return quantity == 0 ? null : average(BigInteger.valueOf(notional), BigInteger.valueOf(quantity));
    }

    /** Formats the average price of sums that may exceed 64 bits. The quantity must not be 0. */
    public static String average(final BigInteger notional, final BigInteger quantity) {
        return text(new BigDecimal(notional)
                .divide(new BigDecimal(quantity), Decimal8.DECIMALS, RoundingMode.HALF_UP)
                .unscaledValue());
    }

    /** Value of a quantity at a price, both in units of 10<sup>-8</sup>, rounded down to 8 decimals. */
    public static String value(final long quantity, final long price) {
        return text(BigInteger.valueOf(quantity)
                .multiply(BigInteger.valueOf(price))
                .divide(BigInteger.valueOf(Decimal8.ONE)));
    }

    /** Fast path for the common form: digits with at most one decimal point. Returns -1 for anything else. */
    public static long plain(final String text) {
        if (text.isEmpty() || text.length() > MAX_PLAIN_LENGTH) {
            return -1;
        }
        long value = 0;
        int decimals = -1;
        for (int i = 0; i < text.length(); i++) {
            final char c = text.charAt(i);
            if (c >= '0' && c <= '9') {
                value = 10 * value + c - '0';
                decimals += decimals < 0 ? 0 : 1;
            } else if (c == '.' && decimals < 0 && i > 0) {
                decimals = 0;
            } else {
                return -1;
            }
        }
        final int missing = Decimal8.DECIMALS - Math.max(0, decimals);
        if (missing < 0) {
            return -1;
        }
        for (int i = 0; i < missing; i++) {
            if (value > Long.MAX_VALUE / 10) {
                return -1;
            }
            value *= 10;
        }
        return value;
    }

    private static long parseText(final String text) {
        final long plain = plain(text);
        if (plain >= 0 && !text.endsWith(".")) {
            return plain;
        }
        // The pattern excludes non-ASCII digits and a leading plus, which BigDecimal would accept.
        if (text.length() > MAX_TEXT_LENGTH || !DECIMAL.matcher(text).matches()) {
            throw new NumberFormatException();
        }
        return units(new BigDecimal(text));
    }
}
