-- Stretches the time between the first and the last trade to $days days, which end with the last trade.
-- Only times change, and they keep their order, so the ledger stays as consistent as its adapter wrote it.
SET LOCAL timezone = 'UTC';
-- This switches off the triggers that keep the tables append-only.
SET LOCAL session_replication_role = replica;
-- The ledger adapter must not add a checkpoint with an old time meanwhile.
LOCK opening_position IN SHARE ROW EXCLUSIVE MODE;

DO $$
DECLARE
  span interval := $days * interval '24 hours';
  first_trade timestamptz := (SELECT min(traded_at) FROM trades);
  last_trade timestamptz := (SELECT max(traded_at) FROM trades);
  -- The format's argument is a column.
  stretched text := format(
    '%%1$I = %%1$I + (least(greatest(%%1$I, %1$L), %2$L) - %2$L::timestamptz) * %3$s',
    first_trade, last_trade, extract(epoch FROM span) / extract(epoch FROM last_trade - first_trade) - 1);
  statement text;
BEGIN
  PERFORM ensure_partitions(day) FROM generate_series(last_trade - span - interval '1 day', last_trade, '1 day') day;

  FOR statement IN
    SELECT format('UPDATE %s SET %s', attrelid::regclass, string_agg(format(stretched, attname), ', '))
    FROM pg_attribute
    WHERE atttypid = 'timestamptz'::regtype AND attrelid IN (
      SELECT stored_table(table_name)::regclass FROM partition_plan
      -- An earlier build has no checkpoints.
      UNION SELECT to_regclass(unnest('{accounts,instruments,deposits,balance_checkpoints}'::text[])))
    GROUP BY attrelid
  LOOP
    EXECUTE statement;
  END LOOP;

  -- An earlier build does not store seconds.
  IF to_regclass('second_candles') IS NOT NULL THEN
    DELETE FROM second_candles;
    PERFORM add_trades_to_seconds(int8range(1, (SELECT max(trade_id) FROM trades), '[]'));
  END IF;
END $$;

DELETE FROM candles;
INSERT INTO candles (instrument_id, minute, open, high, low, close, volume, notional, trades, last_trade_id,
  taker_buy_volume, taker_buy_notional)
SELECT instrument_id, date_trunc('minute', traded_at), (array_agg(price ORDER BY trade_id))[1], max(price), min(price),
  (array_agg(price ORDER BY trade_id DESC))[1], sum(quantity), sum(notional), count(*), max(trade_id),
  coalesce(sum(quantity) FILTER (WHERE taker_side = 1), 0), coalesce(sum(notional) FILTER (WHERE taker_side = 1), 0)
FROM trades GROUP BY 1, 2 ORDER BY 2;

DELETE FROM long_candles;
UPDATE candle_periods SET summed_until = '-infinity';
SELECT sum_up_candles(now());
