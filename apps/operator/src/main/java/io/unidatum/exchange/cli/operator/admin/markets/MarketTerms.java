package io.unidatum.exchange.cli.operator.admin.markets;

import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Rejects;
import io.unidatum.exchange.client.view.AssetView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;

/** An instrument's steps and order sizes, all in units of 10<sup>-8</sup>. */
record MarketTerms(AssetView base, AssetView quote, long tick, long lot, long minNotional, long maxQuantity) {
    static MarketTerms of(final ExchangeView view, final InstrumentView market) {
        return new MarketTerms(
                view.asset(market.baseAsset()),
                view.asset(market.quoteAsset()),
                market.tickSize(),
                market.lotSize(),
                market.minNotional(),
                market.maxOrderQuantity());
    }

    MarketTerms withMaxQuantity(final long quantity) {
        return new MarketTerms(base, quote, tick, lot, minNotional, quantity);
    }

    /** Applies the cluster's rules, to name the values that break them before anything is confirmed or sent. */
    void check() {
        if (tick <= 0 || lot <= 0) {
            throw Rejects.error(RejectReason.INVALID_TICK_OR_LOT, "both must be above 0");
        }
        final long smallestLot = Decimal8.ONE
                / BigInteger.valueOf(tick).gcd(BigInteger.valueOf(Decimal8.ONE)).longValue();
        if (lot % smallestLot != 0) {
            throw Rejects.error(
                    RejectReason.INVALID_TICK_OR_LOT,
                    "with a tick of " + Echo.amount(tick, quote) + ", the lot must be a multiple of "
                            + Echo.amount(smallestLot, base));
        }
        if (maxQuantity < lot) {
            throw Rejects.error(
                    RejectReason.INVALID_LIMIT,
                    "the largest order, " + Echo.amount(maxQuantity, base) + ", is less than a lot");
        }
        if (minNotional < ProtocolLimits.MIN_NOTIONAL) {
            throw Rejects.error(
                    RejectReason.INVALID_LIMIT,
                    "the minimum order value is at least " + Echo.amount(ProtocolLimits.MIN_NOTIONAL, quote));
        }
    }

    String describe() {
        return "tick " + Echo.amount(tick, quote) + ", lot " + Echo.amount(lot, base) + ", minimum order value "
                + Echo.amount(minNotional, quote) + ", largest order " + Echo.amount(maxQuantity, base);
    }
}
