package io.unidatum.exchange.protocol;

/**
 * An account's net position in one instrument, with its cost basis and realised profit, excluding fees. The state
 * machine and all read models use this class, so their results agree exactly.
 *
 * <p>Products use 128-bit intermediates; sums saturate at plus or minus (2<sup>63</sup> - 1). Does not allocate. Not
 * thread safe.
 */
public class Position {
    private long quantity;
    private long cost;
    private long realised;

    /**
     * Restores a saved position.
     *
     * @param newQuantity the signed net quantity, in base units.
     * @param newCost the non-negative cost basis, in quote units.
     * @param newRealised the realised profit or loss, in quote units.
     */
    public void set(final long newQuantity, final long newCost, final long newRealised) {
        quantity = newQuantity;
        cost = newCost;
        realised = newRealised;
    }

    /**
     * Applies a fill. An opposing fill first closes the position at average cost, and any excess opens a position in
     * the other direction.
     *
     * @param fill the filled quantity in base units, which must be positive.
     * @param notional the value of the fill in quote units, which must not be negative.
     */
    public void fill(final boolean buy, final long fill, final long notional) {
        final boolean isLong = quantity > 0;
        if (quantity == 0 || isLong == buy) {
            cost = add(cost, notional);
            quantity = add(quantity, buy ? fill : -fill);
            return;
        }
        final long open = Math.abs(quantity);
        final long closed = Math.min(open, fill);
        final long closedCost = closed == open ? cost : multiplyDivide(cost, closed, open);
        final long closedNotional = closed == fill ? notional : multiplyDivide(notional, closed, fill);
        realised = add(realised, isLong ? closedNotional - closedCost : closedCost - closedNotional);
        if (fill > open) {
            quantity = buy ? fill - open : open - fill;
            cost = notional - closedNotional;
        } else {
            quantity += buy ? fill : -fill;
            cost -= closedCost;
        }
    }

    /** Net quantity in base units: positive if long, negative if short. */
    public long quantity() {
        return quantity;
    }

    /** The amount paid for a long position or received for a short one, in quote units. */
    public long cost() {
        return cost;
    }

    /** Realised profit or loss in quote units, excluding fees. */
    public long realised() {
        return realised;
    }

    /** Average entry price, rounded down; 0 if the position is flat. */
    public long averagePrice() {
        return quantity == 0 ? 0 : multiplyDivide(cost, Decimal8.ONE, Math.abs(quantity));
    }

    /**
     * Returns the unrealised profit or loss in quote units, excluding fees. The market value is rounded down.
     *
     * @param price the valuation price, above 0.
     */
    public long unrealised(final long price) {
        final long value = multiplyDivide(Math.abs(quantity), price, Decimal8.ONE);
        return quantity < 0 ? cost - value : value - cost;
    }

    /** Whether quantity, cost and realised profit are all 0. */
    public boolean isBlank() {
        return quantity == 0 && cost == 0 && realised == 0;
    }

    /** Adds two signed amounts, saturating at plus or minus (2^63 - 1). */
    public static long add(final long a, final long b) {
        final long sum = a + b;
        if (((a ^ sum) & (b ^ sum)) < 0) {
            return a < 0 ? -Long.MAX_VALUE : Long.MAX_VALUE;
        }
        return Math.max(sum, -Long.MAX_VALUE);
    }

    /**
     * Returns {@code a * b / divisor}, rounded down and capped at {@code Long.MAX_VALUE}. The factors must not be
     * negative, and the divisor must be positive.
     */
    public static long multiplyDivide(final long a, final long b, final long divisor) {
        final long high = Math.multiplyHigh(a, b);
        final long low = a * b;
        if (high == 0) {
            final long quotient = Long.divideUnsigned(low, divisor);
            return quotient < 0 ? Long.MAX_VALUE : quotient;
        }
        if (high >= divisor) {
            return Long.MAX_VALUE;
        }
        final long quotient = divide(high, low, divisor);
        return quotient < 0 ? Long.MAX_VALUE : quotient;
    }

    /** Long division of a 128-bit value by a 63-bit divisor, in two 32-bit digits. Requires {@code high < divisor}. */
    private static long divide(final long high, final long low, final long divisor) {
        final int shift = Long.numberOfLeadingZeros(divisor);
        final long normal = divisor << shift;
        final long top = high << shift | low >>> 1 >>> (63 - shift);
        final long bottom = low << shift;

        final long first = digit(top, bottom >>> 32, normal);
        final long rest = (top << 32 | bottom >>> 32) - first * normal;
        final long second = digit(rest, bottom & 0xFFFF_FFFFL, normal);
        return first << 32 | second;
    }

    /** Computes one 32-bit quotient digit, (dividend x 2^32 + next) / divisor. Requires {@code dividend < divisor}. */
    private static long digit(final long dividend, final long next, final long divisor) {
        final long divisorHigh = divisor >>> 32;
        final long divisorLow = divisor & 0xFFFF_FFFFL;
        long digit = Long.divideUnsigned(dividend, divisorHigh);
        long rest = dividend - digit * divisorHigh;
        while (digit >>> 32 != 0 || Long.compareUnsigned(digit * divisorLow, rest << 32 | next) > 0) {
            digit--;
            rest += divisorHigh;
            if (rest >>> 32 != 0) {
                break;
            }
        }
        return digit;
    }
}
