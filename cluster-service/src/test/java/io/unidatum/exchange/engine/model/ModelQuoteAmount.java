package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;

/** Converts the quote amount of a market buy into a base quantity. */
final class ModelQuoteAmount {
    private final ModelExchange exchange;
    private final ModelState state;

    ModelQuoteAmount(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    /** Walks the asks up to the order's price for as long as the amount, less the fee, pays for them. */
    long quantity(final ModelOrder order) {
        final long lot = order.instrument.lot;
        final BigInteger max = Exact.of(order.instrument.maxQuantity / lot);
        BigInteger left = maxNotional(order);
        BigInteger lots = BigInteger.ZERO;
        long orders = 4_096;
        for (final ModelOrder maker : state.book(order.instrument, Side.SELL)) {
            if (maker.price > order.price || orders-- == 0) {
                break;
            }
            final boolean own = maker.isOfFirmOf(order);
            if (maker.reduceOnly
                    || exchange.overdue.affects(maker)
                    || own && order.prevention == SelfTradePrevention.CANCEL_OLDEST) {
                continue;
            }
            final BigInteger perLot = Exact.notional(maker.price, lot);
            final BigInteger affordable = left.divide(perLot);
            final BigInteger offered = Exact.of(maker.leaves / lot);
            if (affordable.compareTo(offered) < 0) {
                return lots.add(affordable).min(max).longValueExact() * lot;
            }
            lots = lots.add(offered);
            left = left.subtract(perLot.multiply(offered));
        }
        lots = lots.add(left.divide(Exact.notional(order.price, lot)));
        return lots.min(max).longValueExact() * lot;
    }

    /** Returns the largest notional that, together with its taker fee, does not exceed the order's quote amount. */
    private static BigInteger maxNotional(final ModelOrder order) {
        final BigInteger rate = Exact.of(order.takerRate);
        BigInteger n = order.quoteAmount
                .multiply(Exact.MILLION)
                .divide(Exact.MILLION.add(rate))
                .add(BigInteger.ONE);
        while (n.add(Exact.ceilMillionth(n.multiply(rate))).compareTo(order.quoteAmount) > 0) {
            n = n.subtract(BigInteger.ONE);
        }
        return n;
    }
}
