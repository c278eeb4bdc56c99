package io.unidatum.exchange.drills.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.Decimal8;

/**
 * A one-minute candle. Prices and volume are in units of 10<sup>-8</sup>.
 *
 * @param open the price of the first trade.
 * @param close the price of the last trade.
 */
public record MinuteCandle(long open, long high, long low, long close, long volume, long trades) {
    /** Reads a candle from a gateway's JSON. */
    static MinuteCandle of(final JsonNode json) {
        return new MinuteCandle(
                units(json, "open"),
                units(json, "high"),
                units(json, "low"),
                units(json, "close"),
                units(json, "volume"),
                json.path("trades").asLong());
    }

    MinuteCandle then(final MinuteCandle next) {
        return new MinuteCandle(
                open,
                Math.max(high, next.high),
                Math.min(low, next.low),
                next.close,
                volume + next.volume,
                trades + next.trades);
    }

    private static long units(final JsonNode json, final String field) {
        return Decimal8.parse(json.path(field).asText());
    }
}
