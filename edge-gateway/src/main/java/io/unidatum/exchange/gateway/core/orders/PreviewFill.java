package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigInteger;

/** The estimated immediate fill and remainder of an order, in units of 10<sup>-8</sup>. */
record PreviewFill(long quantity, BigInteger notional, long left, boolean isCancelled, boolean meetsCollar) {
    private static final BigInteger ONE = BigInteger.TEN.pow(Decimal8.DECIMALS);

    static PreviewFill none(final long quantity, final boolean isCancelled) {
        return new PreviewFill(0, BigInteger.ZERO, quantity, isCancelled, false);
    }

    /** Returns price times quantity, in the quote asset. */
    static BigInteger value(final long price, final long quantity) {
        return BigInteger.valueOf(price).multiply(BigInteger.valueOf(quantity)).divide(ONE);
    }
}
