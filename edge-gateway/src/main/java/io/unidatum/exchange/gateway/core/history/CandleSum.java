package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.sbe.common.Side;
import java.math.BigInteger;

/** Accumulates shorter candles and trades, in time order, into one candle. Not thread safe. */
final class CandleSum {
    private static final BigInteger UNITS = BigInteger.valueOf(100_000_000L);

    private long open;
    private long high;
    private long low;
    private long close;
    private BigInteger volume = BigInteger.ZERO;
    private BigInteger quoteVolume = BigInteger.ZERO;
    private BigInteger takerBuyVolume = BigInteger.ZERO;
    private BigInteger takerBuyQuoteVolume = BigInteger.ZERO;
    private long trades;
    private long lastTradeId;

    /** Creates an empty candle at the previous close. */
    CandleSum(final long price) {
        begin(price);
    }

    void add(final Candle part) {
        if (trades == 0) {
            begin(part.open());
        }
        high = Math.max(high, part.high());
        low = Math.min(low, part.low());
        close = part.close();
        volume = volume.add(part.volume());
        quoteVolume = quoteVolume.add(part.quoteVolume());
        trades += part.trades();
        lastTradeId = Math.max(lastTradeId, part.lastTradeId());
        // If a value is unknown for any part, the total is unknown too.
        takerBuyVolume = sum(takerBuyVolume, part.takerBuyVolume());
        takerBuyQuoteVolume = sum(takerBuyQuoteVolume, part.takerBuyQuoteVolume());
    }

    void add(final FeedMessage.Trade trade) {
        if (trades == 0) {
            begin(trade.price());
        }
        high = Math.max(high, trade.price());
        low = Math.min(low, trade.price());
        close = trade.price();
        final BigInteger quantity = BigInteger.valueOf(trade.quantity());
        final BigInteger notional =
                quantity.multiply(BigInteger.valueOf(trade.price())).divide(UNITS);
        volume = volume.add(quantity);
        quoteVolume = quoteVolume.add(notional);
        trades++;
        lastTradeId = trade.tradeId();
        if (trade.takerSide() == Side.BUY) {
            takerBuyVolume = sum(takerBuyVolume, quantity);
            takerBuyQuoteVolume = sum(takerBuyQuoteVolume, notional);
        }
    }

    Candle candle(final long startNs, final long endNs) {
        return new Candle(
                startNs,
                endNs,
                open,
                high,
                low,
                close,
                volume,
                quoteVolume,
                trades,
                takerBuyVolume,
                takerBuyQuoteVolume,
                lastTradeId);
    }

    private void begin(final long price) {
        open = price;
        high = price;
        low = price;
        close = price;
    }

    private static BigInteger sum(final BigInteger sum, final BigInteger more) {
        return sum == null || more == null ? null : sum.add(more);
    }
}
