-- What has happened, read by whoever asks a gateway: trades of a market in their order, and candles of any length. Units as
-- in V1. Building the index reads all trades once; trading does not wait for that, only these tables do.

CREATE INDEX trades_instrument ON trades (instrument_id, trade_id);

ALTER TABLE candles
  ADD COLUMN taker_buy_volume   numeric,
  ADD COLUMN taker_buy_notional numeric;
COMMENT ON COLUMN candles.taker_buy_volume IS 'Base units, 10^-8: what takers bought; null: not counted';
COMMENT ON COLUMN candles.taker_buy_notional IS 'Quote units, 10^-8: what takers paid for it; null: not counted';
UPDATE candles c SET taker_buy_volume = t.volume, taker_buy_notional = t.notional
FROM (
  SELECT instrument_id, date_trunc('minute', traded_at) AS minute, coalesce(sum(quantity) FILTER (WHERE taker_side = 1), 0)
    AS volume, coalesce(sum(notional) FILTER (WHERE taker_side = 1), 0) AS notional
  FROM trades GROUP BY 1, 2) t
WHERE c.instrument_id = t.instrument_id AND c.minute = t.minute;

-- A thousand days are more than a million minutes: periods that are over are summed up once.
CREATE TABLE long_candles (
  instrument_id      bigint      NOT NULL,
  minutes            integer     NOT NULL,
  start              timestamptz NOT NULL,
  open               bigint      NOT NULL,
  high               bigint      NOT NULL,
  low                bigint      NOT NULL,
  close              bigint      NOT NULL,
  volume             numeric     NOT NULL,
  notional           numeric     NOT NULL,
  trades             bigint      NOT NULL,
  last_trade_id      bigint      NOT NULL,
  taker_buy_volume   numeric,
  taker_buy_notional numeric,
  PRIMARY KEY (instrument_id, minutes, start)
);
COMMENT ON TABLE long_candles IS
  'Candles of periods that are over, up to candle_periods.summed_until; only periods with a trade. Columns as in candles';
COMMENT ON COLUMN long_candles.minutes IS 'How long it is: one of candle_periods';

CREATE TABLE candle_periods (
  minutes      integer     PRIMARY KEY,
  summed_until timestamptz NOT NULL DEFAULT '-infinity'
);
COMMENT ON TABLE candle_periods IS 'Which long candles there are. Periods are counted from Monday, 2000-01-03, UTC';
COMMENT ON COLUMN candle_periods.summed_until IS 'What began before this is in long_candles; the rest is in candles alone';
INSERT INTO candle_periods (minutes) VALUES (5), (15), (120), (1440);

CREATE FUNCTION sum_up_candles(moment timestamptz) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  period candle_periods;
  past timestamptz;
BEGIN
  FOR period IN SELECT * FROM candle_periods ORDER BY minutes LOOP
    past := date_bin(period.minutes * interval '1 minute', moment, timestamptz '2000-01-03 00:00:00Z');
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
COMMENT ON FUNCTION sum_up_candles IS 'Sums up the periods that ended by then. All trades before must be in the tables';

SELECT sum_up_candles(journal_time) FROM journal_position WHERE consumer = 'ledger' AND journal_time IS NOT NULL;
