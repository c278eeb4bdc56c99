package io.unidatum.exchange.network;

import java.math.BigInteger;

/**
 * The fee parameters of a transaction.
 *
 * @param gas the gas limit.
 * @param maxFee the maximum fee per gas, in the network's smallest unit.
 * @param priorityFee the part of that fee that goes to the block producer.
 */
public record Price(long gas, BigInteger maxFee, BigInteger priorityFee) {
    /** A replacement's fees as a percentage of the original's. Nodes require both fees to be at least 10% higher. */
    private static final int REPLACEMENT_PERCENT = 113;

    private static final int PERCENT = 100;

    /** Returns the maximum total fee. */
    public BigInteger total() {
        return maxFee.multiply(BigInteger.valueOf(gas));
    }

    /** Returns this price, capped so that its total does not exceed the limit. */
    public Price within(final BigInteger limit) {
        final BigInteger cappedFee = maxFee.min(limit.divide(BigInteger.valueOf(gas)));
        return new Price(gas, cappedFee, priorityFee.min(cappedFee));
    }

    /** Returns this price, raised if necessary to replace a transaction that was sent at the given price. */
    public Price orAbove(final Price sent) {
        return new Price(
                Math.max(gas, sent.gas), maxFee.max(raised(sent.maxFee)), priorityFee.max(raised(sent.priorityFee)));
    }

    /** Whether the gas limit and both fees are at least as high as those of the other price. */
    public boolean covers(final Price other) {
        return gas >= other.gas && maxFee.compareTo(other.maxFee) >= 0 && priorityFee.compareTo(other.priorityFee) >= 0;
    }

    private static BigInteger raised(final BigInteger fee) {
        return fee.multiply(BigInteger.valueOf(REPLACEMENT_PERCENT))
                .divide(BigInteger.valueOf(PERCENT))
                .add(BigInteger.ONE);
    }
}
