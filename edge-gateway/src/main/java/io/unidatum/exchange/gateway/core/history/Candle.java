package io.unidatum.exchange.gateway.core.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Function;

/**
 * Prices and volume of a market during an interval. Units are 10<sup>-8</sup> of the asset; sums may exceed 64 bits.
 *
 * @param startNs the start of the interval in cluster time, in ns.
 * @param endNs exclusive end in cluster time, ns.
 * @param open price of the first trade; without trades, all prices equal the previous close.
 * @param close price of the last trade.
 * @param volume base asset traded.
 * @param takerBuyVolume base asset that takers bought, null if that was not recorded.
 * @param takerBuyQuoteVolume quote asset that they paid, null if that was not recorded.
 * @param lastTradeId the id of the last trade; 0 if there is none.
 */
public record Candle(
        long startNs,
        long endNs,
        long open,
        long high,
        long low,
        long close,
        BigInteger volume,
        BigInteger quoteVolume,
        long trades,
        BigInteger takerBuyVolume,
        BigInteger takerBuyQuoteVolume,
        long lastTradeId) {
    static Candle flat(final long startNs, final long endNs, final long price) {
        final BigInteger none = BigInteger.ZERO;
        return new Candle(startNs, endNs, price, price, price, price, none, none, 0, none, none, 0);
    }

    static long averagePrice(final List<Candle> candles) {
        final BigDecimal volume = sum(candles, Candle::volume);
        if (volume.signum() != 0) {
            return sum(candles, Candle::quoteVolume)
                    .divide(volume, Decimal8.DECIMALS, RoundingMode.HALF_UP)
                    .unscaledValue()
                    .longValue();
        }
        return candles.isEmpty() ? 0 : candles.get(candles.size() - 1).close();
    }

    private static BigDecimal sum(final List<Candle> candles, final Function<Candle, BigInteger> value) {
        return new BigDecimal(candles.stream().map(value).reduce(BigInteger.ZERO, BigInteger::add));
    }

    /** Renders the candle for REST and WebSocket. A candle that is not closed can still change. */
    public ObjectNode toJson(final boolean isClosed) {
        return Json.object()
                .put("start", Times.text(startNs))
                .put("open", Amounts.text(open))
                .put("high", Amounts.text(high))
                .put("low", Amounts.text(low))
                .put("close", Amounts.text(close))
                .put("volume", Amounts.text(volume))
                .put("quote_volume", Amounts.text(quoteVolume))
                .put("taker_buy_volume", takerBuyVolume == null ? null : Amounts.text(takerBuyVolume))
                .put("taker_buy_quote_volume", takerBuyQuoteVolume == null ? null : Amounts.text(takerBuyQuoteVolume))
                .put("trades", trades)
                .put("closed", isClosed);
    }
}
