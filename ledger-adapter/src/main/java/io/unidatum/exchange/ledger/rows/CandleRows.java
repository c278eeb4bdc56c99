package io.unidatum.exchange.ledger.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Aggregates a batch's trades by instrument and minute, for merging into the stored candles. Not thread safe. */
public final class CandleRows {
    private static final String ADD = """
            INSERT INTO candles (instrument_id, minute, open, high, low, close, volume, notional, trades, last_trade_id,
              taker_buy_volume, taker_buy_notional)
            SELECT instrument_id, time_of_micros(minute), open, high, low, close,
              volume_high::numeric * 4294967296 + volume_low, notional_high::numeric * 4294967296 + notional_low,
              trades, last_trade_id, bought_high::numeric * 4294967296 + bought_low,
              paid_high::numeric * 4294967296 + paid_low
            FROM unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) AS d (instrument_id, minute, open, high, low,
              close, volume_high, volume_low, notional_high, notional_low, trades, last_trade_id, bought_high,
              bought_low, paid_high, paid_low)
            ON CONFLICT (instrument_id, minute) DO UPDATE SET
              high = greatest(candles.high, excluded.high), low = least(candles.low, excluded.low),
              close = excluded.close, volume = candles.volume + excluded.volume,
              notional = candles.notional + excluded.notional, trades = candles.trades + excluded.trades,
              last_trade_id = excluded.last_trade_id,
              taker_buy_volume = candles.taker_buy_volume + excluded.taker_buy_volume,
              taker_buy_notional = candles.taker_buy_notional + excluded.taker_buy_notional
            """;
    private static final int COLUMNS = 16;
    private static final int HALF = 32;
    private static final long LOW = 0xffff_ffffL;

    private final Map<Key, Candle> candles = new LinkedHashMap<>();
    private final ColumnArrays added = new ColumnArrays(COLUMNS, ADD);
    private Key lastKey;
    private Candle last;

    /** Adds a trade. Trades must be added in ascending id order. */
    public void trade(
            final long instrumentId,
            final long timeNs,
            final long tradeId,
            final long price,
            final long quantity,
            final long notional,
            final boolean takerBuys) {
        final long minute = Math.floorDiv(timeNs, TimeUnit.MINUTES.toNanos(1));
        if (lastKey == null || lastKey.minute != minute || lastKey.instrumentId != instrumentId) {
            lastKey = new Key(instrumentId, minute);
            last = candles.computeIfAbsent(lastKey, key -> new Candle(price));
        }
        last.add(tradeId, price, quantity, notional);
        if (takerBuys) {
            last.bought.add(quantity);
            last.paid.add(notional);
        }
    }

    int size() {
        return candles.size();
    }

    void clear() {
        candles.clear();
        added.clear();
        lastKey = null;
        last = null;
    }

    /** Encodes the rows for sending. Call once, after the batch's last event. */
    void seal() {
        candles.forEach((key, candle) -> added.add(
                key.instrumentId,
                TimeUnit.MINUTES.toMicros(key.minute),
                candle.open,
                candle.high,
                candle.low,
                candle.close,
                candle.volume.high,
                candle.volume.low,
                candle.notional.high,
                candle.notional.low,
                candle.trades,
                candle.lastTradeId,
                candle.bought.high,
                candle.bought.low,
                candle.paid.high,
                candle.paid.low));
    }

    /** Sends all rows as part of the connection's transaction. */
    public void write(final Connection connection) throws SQLException {
        added.execute(connection);
    }

    private record Key(long instrumentId, long minute) {}

    /** An accumulator that sums the high and low 32 bits separately, since the total may overflow a long. */
    private static final class Sum {
        private long high;
        private long low;

        private void add(final long value) {
            high += value >>> HALF;
            low += value & LOW;
        }
    }

    private static final class Candle {
        private final Sum volume = new Sum();
        private final Sum notional = new Sum();
        private final Sum bought = new Sum();
        private final Sum paid = new Sum();
        private final long open;
        private long high;
        private long low;
        private long close;
        private long trades;
        private long lastTradeId;

        private Candle(final long price) {
            open = price;
            high = price;
            low = price;
        }

        private void add(final long tradeId, final long price, final long quantity, final long value) {
            high = Math.max(high, price);
            low = Math.min(low, price);
            close = price;
            volume.add(quantity);
            notional.add(value);
            trades++;
            lastTradeId = tradeId;
        }
    }
}
