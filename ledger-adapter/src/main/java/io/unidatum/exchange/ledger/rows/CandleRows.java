package io.unidatum.exchange.ledger.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Aggregates a batch's trades by instrument and second, for merging into the stored candles. Not thread safe. */
public final class CandleRows {
    private static final String MERGE = """
            high = greatest(c.high, excluded.high), low = least(c.low, excluded.low), close = excluded.close,
            volume = c.volume + excluded.volume, notional = c.notional + excluded.notional,
            trades = c.trades + excluded.trades, last_trade_id = excluded.last_trade_id,
            taker_buy_volume = c.taker_buy_volume + excluded.taker_buy_volume,
            taker_buy_notional = c.taker_buy_notional + excluded.taker_buy_notional""";

    /** Also merges the seconds into their minutes, and records that the batch's trades are summed up. */
    private static final String ADD = """
            WITH parts AS (
              SELECT instrument_id, time_of_micros(start) AS start, open, high, low, close, trades, first_trade_id,
                last_trade_id, volume_high::numeric * 4294967296 + volume_low AS volume,
                notional_high::numeric * 4294967296 + notional_low AS notional,
                bought_high::numeric * 4294967296 + bought_low AS bought,
                paid_high::numeric * 4294967296 + paid_low AS paid
              FROM unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) AS d (instrument_id, start, open, high,
                low, close, volume_high, volume_low, notional_high, notional_low, trades, first_trade_id,
                last_trade_id, bought_high, bought_low, paid_high, paid_low)),
            minutes AS (
              INSERT INTO candles AS c (instrument_id, minute, open, high, low, close, volume, notional, trades,
                last_trade_id, taker_buy_volume, taker_buy_notional)
              SELECT instrument_id, date_trunc('minute', start, 'UTC'), (min(ARRAY[first_trade_id, open]))[2],
                max(high), min(low), (max(ARRAY[last_trade_id, close]))[2], sum(volume), sum(notional), sum(trades),
                max(last_trade_id), sum(bought), sum(paid)
              FROM parts GROUP BY 1, 2
              ON CONFLICT (instrument_id, minute) DO UPDATE SET $merge),
            summed AS (
              UPDATE second_candles_position SET unsummed_trades = unsummed_trades
                - (SELECT int8multirange(int8range(min(first_trade_id), max(last_trade_id), '[]')) FROM parts))
            INSERT INTO second_candles AS c SELECT * FROM parts ORDER BY instrument_id, start
            ON CONFLICT (instrument_id, start) DO UPDATE SET $merge
            """.replace("$merge", MERGE);

    private static final int COLUMNS = 17;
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
        final long second = Math.floorDiv(timeNs, TimeUnit.SECONDS.toNanos(1));
        if (lastKey == null || lastKey.second != second || lastKey.instrumentId != instrumentId) {
            lastKey = new Key(instrumentId, second);
            last = candles.computeIfAbsent(lastKey, key -> new Candle(tradeId, price));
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
                TimeUnit.SECONDS.toMicros(key.second),
                candle.open,
                candle.high,
                candle.low,
                candle.close,
                candle.volume.high,
                candle.volume.low,
                candle.notional.high,
                candle.notional.low,
                candle.trades,
                candle.firstTradeId,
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

    private record Key(long instrumentId, long second) {}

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
        private final long firstTradeId;
        private final long open;
        private long high;
        private long low;
        private long close;
        private long trades;
        private long lastTradeId;

        private Candle(final long tradeId, final long price) {
            firstTradeId = tradeId;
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
