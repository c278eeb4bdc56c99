package io.unidatum.exchange.network;

import java.math.BigInteger;

/**
 * What a transaction may cost.
 *
 * @param gas units of work at most.
 * @param maxFee for each unit at most, in the network's smallest unit.
 * @param priorityFee the part of it that goes to who makes the block.
 */
public record Price(long gas, BigInteger maxFee, BigInteger priorityFee) {
    /** Nodes take a replacement only for a tenth more, of both fees. */
    private static final int REPLACEMENT_PERCENT = 113;

    private static final int PERCENT = 100;

    /** The most that it can cost in all. */
    public BigInteger total() {
        return maxFee.multiply(BigInteger.valueOf(gas));
    }

    /** This price, or as much of it as a limit for the total allows. */
    public Price within(final BigInteger limit) {
        final BigInteger most = maxFee.min(limit.divide(BigInteger.valueOf(gas)));
        return new Price(gas, most, priorityFee.min(most));
    }

    /** This price, or as much as it takes to replace a transaction that was sent for another one. */
    public Price orAbove(final Price sent) {
        return new Price(
                Math.max(gas, sent.gas), maxFee.max(raised(sent.maxFee)), priorityFee.max(raised(sent.priorityFee)));
    }

    /** Whether this price is at least another one in gas and in both fees. */
    public boolean covers(final Price other) {
        return gas >= other.gas && maxFee.compareTo(other.maxFee) >= 0 && priorityFee.compareTo(other.priorityFee) >= 0;
    }

    private static BigInteger raised(final BigInteger fee) {
        return fee.multiply(BigInteger.valueOf(REPLACEMENT_PERCENT))
                .divide(BigInteger.valueOf(PERCENT))
                .add(BigInteger.ONE);
    }
}
