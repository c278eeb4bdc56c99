-- A candle of each length that gateways offer is stored as it is, so that a page of them reads a row for each. What longer
-- ones are made of is there; those of three minutes are made of minutes, bit by bit, while trading goes on.

INSERT INTO long_candles
SELECT c.instrument_id, p.minutes, date_bin(p.minutes * interval '1 minute', c.start, timestamptz '2000-01-03 00:00:00Z'),
  (array_agg(c.open ORDER BY c.start))[1], max(c.high), min(c.low), (array_agg(c.close ORDER BY c.start DESC))[1],
  sum(c.volume), sum(c.notional), sum(c.trades)::bigint, max(c.last_trade_id),
  CASE WHEN bool_and(c.taker_buy_volume IS NOT NULL) THEN sum(c.taker_buy_volume) END,
  CASE WHEN bool_and(c.taker_buy_notional IS NOT NULL) THEN sum(c.taker_buy_notional) END
FROM (VALUES (30, 15), (60, 15), (240, 120), (360, 120), (480, 120), (720, 120)) AS p (minutes, part)
JOIN candle_periods s ON s.minutes = p.part
JOIN long_candles c ON c.minutes = p.part
  AND c.start < date_bin(p.minutes * interval '1 minute', s.summed_until, timestamptz '2000-01-03 00:00:00Z')
GROUP BY 1, 2, 3;

INSERT INTO candle_periods (minutes, summed_until)
SELECT p.minutes, date_bin(p.minutes * interval '1 minute', s.summed_until, timestamptz '2000-01-03 00:00:00Z')
FROM (VALUES (30, 15), (60, 15), (240, 120), (360, 120), (480, 120), (720, 120)) AS p (minutes, part)
JOIN candle_periods s ON s.minutes = p.part;

INSERT INTO candle_periods (minutes, summed_until)
SELECT 3, coalesce(date_bin(interval '3 minutes', min(first.minute), timestamptz '2000-01-03 00:00:00Z'), '-infinity')
FROM instruments i CROSS JOIN LATERAL (SELECT min(minute) AS minute FROM candles WHERE instrument_id = i.instrument_id) first;

CREATE OR REPLACE FUNCTION sum_up_candles(moment timestamptz) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  period candle_periods;
  past timestamptz;
BEGIN
  FOR period IN SELECT * FROM candle_periods ORDER BY minutes LOOP
    past := date_bin(period.minutes * interval '1 minute', moment, timestamptz '2000-01-03 00:00:00Z');
    IF period.summed_until > '-infinity' THEN
      -- No more than a week at a time: the writer of trades waits for this.
      past := least(past, date_bin(period.minutes * interval '1 minute', period.summed_until + interval '7 days',
        timestamptz '2000-01-03 00:00:00Z'));
    END IF;
    IF past > period.summed_until THEN
      INSERT INTO long_candles
      SELECT i.instrument_id, period.minutes, c.* FROM instruments i CROSS JOIN LATERAL (
        SELECT date_bin(period.minutes * interval '1 minute', minute, timestamptz '2000-01-03 00:00:00Z'),
          (array_agg(open ORDER BY minute))[1], max(high), min(low), (array_agg(close ORDER BY minute DESC))[1],
          sum(volume), sum(notional), sum(trades)::bigint, max(last_trade_id),
          CASE WHEN bool_and(taker_buy_volume IS NOT NULL) THEN sum(taker_buy_volume) END,
          CASE WHEN bool_and(taker_buy_notional IS NOT NULL) THEN sum(taker_buy_notional) END
        FROM candles
        WHERE instrument_id = i.instrument_id AND minute >= period.summed_until AND minute < past
        GROUP BY 1) c;
      UPDATE candle_periods SET summed_until = past WHERE minutes = period.minutes;
    END IF;
  END LOOP;
END $$;
COMMENT ON FUNCTION sum_up_candles IS
  'Sums up the periods that ended by then, of a week at most. All trades before must be in the tables';
