-- One-second candles are stored, so that a page of them reads a row for each. The writer adds its own trades. Those that
-- an earlier release has written, or that are restored, are added in the background. Readers sum them up until then.

CREATE TABLE second_candles (
  instrument_id      bigint      NOT NULL,
  start              timestamptz NOT NULL,
  open               bigint      NOT NULL,
  high               bigint      NOT NULL,
  low                bigint      NOT NULL,
  close              bigint      NOT NULL,
  trades             bigint      NOT NULL,
  first_trade_id     bigint      NOT NULL,
  last_trade_id      bigint      NOT NULL,
  volume             numeric     NOT NULL,
  notional           numeric     NOT NULL,
  taker_buy_volume   numeric     NOT NULL,
  taker_buy_notional numeric     NOT NULL,
  PRIMARY KEY (instrument_id, start)
) WITH (fillfactor = 90);
COMMENT ON TABLE second_candles IS
  'Each second with a trade, without the trades in second_candles_position. Columns as in candles';

CREATE TABLE second_candles_position (
  only_row        boolean        PRIMARY KEY DEFAULT true CHECK (only_row),
  unsummed_trades int8multirange NOT NULL
);
COMMENT ON TABLE second_candles_position IS 'What second_candles does not include';
COMMENT ON COLUMN second_candles_position.unsummed_trades IS
  'Ids of future and archived trades, and of those that wait for sum_up_seconds';
INSERT INTO second_candles_position (unsummed_trades) VALUES ('{[1,)}');

CREATE FUNCTION add_trades_to_seconds(trade_ids int8range) RETURNS void LANGUAGE plpgsql
SET search_path = "${flyway:defaultSchema}", pg_temp
SET plan_cache_mode = force_custom_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
  first_id bigint := lower(trade_ids);
  before_id bigint := upper(trade_ids);
BEGIN
  -- The writer locks rows in the same order, and the position last.
  INSERT INTO second_candles AS c
  SELECT instrument_id, date_trunc('second', traded_at), (min(ARRAY[trade_id, price]))[2], max(price), min(price),
    (max(ARRAY[trade_id, price]))[2], count(*), min(trade_id), max(trade_id), sum(quantity), sum(notional),
    coalesce(sum(quantity) FILTER (WHERE taker_side = 1), 0), coalesce(sum(notional) FILTER (WHERE taker_side = 1), 0)
  FROM trades WHERE trade_id >= first_id AND trade_id < before_id
  GROUP BY 1, 2 ORDER BY 1, 2
  ON CONFLICT (instrument_id, start) DO UPDATE SET
    open = CASE WHEN excluded.first_trade_id < c.first_trade_id THEN excluded.open ELSE c.open END,
    high = greatest(c.high, excluded.high), low = least(c.low, excluded.low),
    close = CASE WHEN excluded.last_trade_id > c.last_trade_id THEN excluded.close ELSE c.close END,
    trades = c.trades + excluded.trades, first_trade_id = least(c.first_trade_id, excluded.first_trade_id),
    last_trade_id = greatest(c.last_trade_id, excluded.last_trade_id), volume = c.volume + excluded.volume,
    notional = c.notional + excluded.notional, taker_buy_volume = c.taker_buy_volume + excluded.taker_buy_volume,
    taker_buy_notional = c.taker_buy_notional + excluded.taker_buy_notional;
  UPDATE second_candles_position SET unsummed_trades = unsummed_trades - int8multirange(trade_ids);
END $$;
COMMENT ON FUNCTION add_trades_to_seconds IS 'One step of sum_up_seconds';

CREATE FUNCTION remove_archived_seconds(since timestamptz, until timestamptz, trade_ids int8range) RETURNS void
LANGUAGE plpgsql SET search_path = "${flyway:defaultSchema}", pg_temp
SET plan_cache_mode = force_custom_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
  markets bigint[] := ARRAY(SELECT instrument_id FROM instruments);
  oldest timestamptz := (
    SELECT min((SELECT min(start) FROM second_candles WHERE instrument_id = market AND start >= since AND start < until))
    FROM unnest(markets) market);
  removed_ids int8range := trade_ids;
BEGIN
  IF oldest IS NOT NULL THEN
    -- Ids increase with time, so the seconds of all markets hold a contiguous range of them.
    WITH removed AS (
      DELETE FROM second_candles
      WHERE instrument_id = ANY (markets) AND start >= oldest AND start < least(until, oldest + interval '15 minutes')
      RETURNING first_trade_id, last_trade_id)
    SELECT int8range(min(first_trade_id), max(last_trade_id), '[]') INTO removed_ids FROM removed;
  END IF;
  UPDATE second_candles_position SET unsummed_trades = unsummed_trades + int8multirange(removed_ids);
END $$;
COMMENT ON FUNCTION remove_archived_seconds IS 'One step of sum_up_seconds';

CREATE FUNCTION sum_up_seconds(max_rows integer) RETURNS boolean LANGUAGE plpgsql
SET search_path = "${flyway:defaultSchema}", pg_temp
SET plan_cache_mode = force_custom_plan SET enable_seqscan = off SET jit = off AS $$
DECLARE
  unsummed int8multirange;
  due int8multirange;
  newest int8range;
  period record;
BEGIN
  -- The key is "SECS". Unlike a row lock, this one neither writes nor holds up the writer.
  PERFORM pg_advisory_xact_lock(x'53454353'::bigint);

  -- The writer commits trades in the order of their ids, together with the position.
  SELECT unsummed_trades,
    unsummed_trades * int8multirange(int8range(0, coalesce((SELECT max(trade_id) FROM trades), 0), '[]'))
  INTO unsummed, due FROM second_candles_position;

  FOR period IN
    SELECT * FROM (
      SELECT *, int8range(lag(last_trade_id, 1, 0::bigint) OVER (ORDER BY to_time), last_trade_id, '(]') AS trade_ids
      FROM archive_periods) periods
    WHERE state IN ('exported', 'archived', 'restoring')
  LOOP
    IF period.state = 'archived' AND NOT unsummed @> period.trade_ids THEN
      PERFORM remove_archived_seconds(period.from_time, period.to_time, period.trade_ids);
      RETURN false;
    END IF;
    -- Archiving keeps the fills of open orders, which must not pass for all trades of their seconds.
    due := due - int8multirange(period.trade_ids);
  END LOOP;

  IF isempty(due) THEN
    RETURN true;
  END IF;
  -- Recent candles are the most read. Ids may skip, as they do after a restore.
  newest := (SELECT ids FROM unnest(due) ids ORDER BY ids DESC LIMIT 1);
  PERFORM add_trades_to_seconds(int8range(
    greatest(lower(newest), (SELECT max(trade_id) FROM trades WHERE trade_id < upper(newest)) - max_rows + 1),
    upper(newest)));
  RETURN false;
END $$;
COMMENT ON FUNCTION sum_up_seconds IS
  'Adds some missing trades to second_candles, or removes some archived seconds. True if nothing was left to do';
