package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.Span;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A query for candles. The ledger stores the candles of seconds and minutes, and longer ones for completed periods.
 * Immutable.
 *
 * @param fromNs the earliest start time, or {@link TradingHistory#LATEST} for the most recent candles.
 * @param beforeNs the exclusive upper bound on start times.
 * @param nowNs the current time, which determines the last candle.
 */
record CandleQuery(int instrumentId, CandleInterval interval, long fromNs, long beforeNs, int limit, long nowNs) {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final String COLUMNS = "open, high, low, close, volume, notional, trades, last_trade_id,"
            + " taker_buy_volume, taker_buy_notional";
    private static final String FIRST = "SELECT min(minute) FROM candles WHERE instrument_id = ?";
    private static final String MINUTES = "SELECT minute AS start, " + COLUMNS
            + " FROM candles WHERE instrument_id = ? AND minute >= ? AND minute < ? ORDER BY minute";
    private static final String LONG = "SELECT start, " + COLUMNS
            + " FROM long_candles WHERE instrument_id = ? AND minutes = ? AND start >= ? AND start < ? ORDER BY start";

    /**
     * Merges the stored seconds with the trades that they do not include yet. This is one statement, because the ledger
     * may add those trades at any time. For the choice of the trades' index, see {@link TradeRows}.
     */
    private static final String SECONDS = """
            SELECT start, (min(ARRAY[first_trade_id, open]))[2] AS open, max(high) AS high, min(low) AS low,
              (max(ARRAY[last_trade_id, close]))[2] AS close, sum(volume) AS volume, sum(notional) AS notional,
              sum(trades) AS trades, max(last_trade_id) AS last_trade_id, sum(taker_buy_volume) AS taker_buy_volume,
              sum(taker_buy_notional) AS taker_buy_notional
            FROM (
              SELECT start, first_trade_id, %s
              FROM second_candles WHERE instrument_id = ? AND start >= ? AND start < ?
              UNION ALL
              SELECT date_trunc('second', traded_at), trade_id, price, price, price, price, quantity, t.notional, 1,
                trade_id, CASE taker_side WHEN 1 THEN quantity ELSE 0 END,
                CASE taker_side WHEN 1 THEN t.notional ELSE 0 END
              FROM unnest((SELECT unsummed_trades * int8multirange(int8range(?, ?)) FROM second_candles_position)) ids,
                LATERAL (
                  SELECT * FROM trades
                  WHERE instrument_id = ANY (?) AND trade_id >= lower(ids) AND trade_id < upper(ids)
                    AND traded_at >= ? AND traded_at < ?
                  ORDER BY instrument_id, trade_id) t) parts
            GROUP BY start ORDER BY start
            """.formatted(COLUMNS);

    private static final String PERIOD = "SELECT minutes, greatest(summed_until, 'epoch') AS summed_until"
            + " FROM candle_periods WHERE minutes <= ? AND ? % minutes = 0 ORDER BY minutes DESC LIMIT 1";
    private static final String LAST_BEFORE =
            "SELECT close FROM candles WHERE instrument_id = ? AND minute < ?" + " ORDER BY minute DESC LIMIT 1";

    /** Reads the stored candles and adds the recent trades that are not stored yet. */
    List<Candle> read(final Connection connection, final List<FeedMessage.Trade> recent) throws SQLException {
        if (interval == CandleInterval.SECOND) {
            requireTrades(connection);
        }
        final long firstTradeNs = firstTradeNs(connection, recent);
        if (firstTradeNs == Long.MAX_VALUE) {
            return List.of();
        }
        // Allow for clock skew: a received trade may be ahead of the local clock.
        final long lastNs = recent.isEmpty() ? 0 : recent.get(recent.size() - 1).timeNs();
        final CandleWindow window =
                CandleWindow.of(interval, fromNs, beforeNs, limit, firstTradeNs, Math.max(nowNs, lastNs));
        if (window.isEmpty()) {
            return List.of();
        }
        final CandleSeries series = new CandleSeries(window);
        if (interval == CandleInterval.SECOND) {
            addSeconds(connection, window, series);
        } else {
            addCandles(connection, window, series);
        }
        series.add(recent);
        return series.toList(closeBefore(connection, window.firstNs(), recent));
    }

    /**
     * Fails with HISTORY_ARCHIVED if trades in the requested window have been archived. This affects only
     * one-second candles, which are removed with their trades. Longer candles are never archived.
     */
    private void requireTrades(final Connection connection) throws SQLException {
        final CandleWindow requested = CandleWindow.of(interval, fromNs, beforeNs, limit, 0, nowNs);
        ArchivedPeriods.read(connection, 0)
                .requireNone(TimedTable.TRADES, Span.newest(0).during(requested.firstNs(), requested.endNs()));
    }

    private long firstTradeNs(final Connection connection, final List<FeedMessage.Trade> recent) throws SQLException {
        final long fromFeed = recent.isEmpty() ? Long.MAX_VALUE : recent.get(0).timeNs();
        if (interval == CandleInterval.SECOND) {
            // The first one-minute candle starts before the first trade, so read the trade itself.
            final List<FeedMessage.Trade> first =
                    TradeRows.read(connection, instrumentId, Span.newest(1).fromTheOldest());
            return first.isEmpty() ? fromFeed : Math.min(first.get(0).timeNs(), fromFeed);
        }
        final long written = query(connection, FIRST).first(row -> OrderRows.epochNs(row, "min"), 0L);
        return written == 0 ? fromFeed : Math.min(written, fromFeed);
    }

    private void addSeconds(final Connection connection, final CandleWindow window, final CandleSeries series)
            throws SQLException {
        final Span span =
                TimedTable.TRADES.bounded(connection, Span.newest(0).during(window.firstNs(), window.endNs()));
        query(connection, SECONDS)
                .with(TimeBounds.time(window.firstNs()), TimeBounds.time(window.endNs()))
                .with(span.fromId(), Math.max(span.fromId(), span.beforeId()))
                .with(TradeRows.only(connection, Integer.toUnsignedLong(instrumentId)))
                .with(TimeBounds.time(window.firstNs()), TimeBounds.time(window.endNs()))
                .each(rows -> series.add(candle(rows, TimeUnit.SECONDS.toNanos(1))));
    }

    private void addCandles(final Connection connection, final CandleWindow window, final CandleSeries series)
            throws SQLException {
        // Read the roll-up watermark first, so that the next query sees every candle before it.
        final Period period = period(connection);
        final long summedUntilNs = Math.max(window.firstNs(), period.summedUntilNs());
        if (summedUntilNs > window.firstNs()) {
            query(connection, LONG)
                    .with(period.minutes(), TimeBounds.time(window.firstNs()))
                    .with(TimeBounds.time(Math.min(summedUntilNs, window.endNs())))
                    .each(rows -> series.add(candle(rows, period.minutes() * MINUTE_NS)));
        }
        if (summedUntilNs < window.endNs()) {
            query(connection, MINUTES)
                    .with(TimeBounds.time(summedUntilNs), TimeBounds.time(window.endNs()))
                    .each(rows -> series.add(candle(rows, MINUTE_NS)));
        }
    }

    /** The length of the stored roll-ups to use, and the time after which only one-minute candles exist. */
    private record Period(int minutes, long summedUntilNs) {}

    private Period period(final Connection connection) throws SQLException {
        final int longest = interval.storedMinutes();
        if (longest == 1) {
            return new Period(1, 0);
        }
        return new BoundQuery(connection, PERIOD)
                .with(longest, longest)
                .first(
                        row -> new Period(row.getInt("minutes"), Math.max(0, OrderRows.epochNs(row, "summed_until"))),
                        new Period(1, 0));
    }

    private static Candle candle(final ResultSet rows, final long lengthNs) throws SQLException {
        final long startNs = OrderRows.epochNs(rows, "start");
        return new Candle(
                startNs,
                startNs + lengthNs,
                rows.getLong("open"),
                rows.getLong("high"),
                rows.getLong("low"),
                rows.getLong("close"),
                units(rows, "volume"),
                units(rows, "notional"),
                rows.getLong("trades"),
                units(rows, "taker_buy_volume"),
                units(rows, "taker_buy_notional"),
                rows.getLong("last_trade_id"));
    }

    /** The last price before a time; 0 if there was no trade yet. */
    private long closeBefore(final Connection connection, final long timeNs, final List<FeedMessage.Trade> recent)
            throws SQLException {
        long price = 0;
        for (final FeedMessage.Trade trade : recent) {
            price = trade.timeNs() < timeNs ? trade.price() : price;
        }
        final long minuteNs = CandleInterval.MINUTE.startOf(timeNs);
        if (price == 0 && minuteNs < timeNs) {
            final List<FeedMessage.Trade> before =
                    TradeRows.read(connection, instrumentId, Span.newest(1).during(minuteNs, timeNs));
            price = before.isEmpty() ? 0 : before.get(0).price();
        }
        if (price != 0) {
            return price;
        }
        return query(connection, LAST_BEFORE).with(TimeBounds.time(minuteNs)).first(row -> row.getLong(1), 0L);
    }

    private BoundQuery query(final Connection connection, final String sql) {
        return new BoundQuery(connection, sql).with(Integer.toUnsignedLong(instrumentId));
    }

    private static BigInteger units(final ResultSet rows, final String column) throws SQLException {
        final BigDecimal value = rows.getBigDecimal(column);
        return value == null ? null : value.toBigInteger();
    }
}
