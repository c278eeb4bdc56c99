-- Checkpoints bound the cost of past balances and of filtered exports. They are added outside the writer's
-- transactions, from committed rows of this database alone. Any backup or replica that has a checkpoint therefore has
-- the history that it describes.

CREATE TABLE balance_checkpoints (
  account_id    bigint      NOT NULL,
  sequence      bigint      NOT NULL,
  last_trade_id bigint      NOT NULL,
  booked_at     timestamptz NOT NULL,
  asset_ids     integer[]   NOT NULL,
  totals        bigint[]    NOT NULL,
  entry_types   bigint[],
  fill_types    bigint[],
  PRIMARY KEY (account_id, sequence)
);
CREATE INDEX balance_checkpoints_time ON balance_checkpoints (account_id, booked_at, sequence);
CREATE INDEX balance_checkpoints_trade ON balance_checkpoints (account_id, last_trade_id);
-- A checkpoint describes the entries since the previous one, so they can only be removed all together.
CREATE TRIGGER append_only BEFORE UPDATE OR DELETE ON balance_checkpoints
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_change();
COMMENT ON TABLE balance_checkpoints IS 'An account''s totals after an event. TRUNCATE it to have it rebuilt';
COMMENT ON COLUMN balance_checkpoints.last_trade_id IS 'The last trade of any account up to the event';
COMMENT ON COLUMN balance_checkpoints.totals IS 'Asset units, 10^-8: available and held, for each of asset_ids';
COMMENT ON COLUMN balance_checkpoints.entry_types IS
  '10 * asset_id + kind of the entries since the account''s previous checkpoint; null if some were archived';
COMMENT ON COLUMN balance_checkpoints.fill_types IS '10 * instrument_id + side of the fills, likewise';

CREATE FUNCTION last_checkpoint(owner bigint) RETURNS balance_checkpoints LANGUAGE plpgsql STABLE
SET search_path = "${flyway:defaultSchema}", pg_temp AS $$
DECLARE
  newest balance_checkpoints;
BEGIN
  SELECT * INTO newest FROM balance_checkpoints
  WHERE account_id = owner AND sequence > (SELECT sequence FROM opening_position) ORDER BY sequence DESC LIMIT 1;
  IF NOT FOUND THEN
    SELECT owner, p.sequence, (SELECT coalesce(max(last_trade_id), 0) FROM archive_periods WHERE to_time <= p.opened_at),
      coalesce(p.opened_at, '-infinity'), opening.*
    INTO newest
    FROM opening_position p,
      (SELECT array_agg(asset_id), array_agg(amount::bigint) FROM opening_balances WHERE account_id = owner) opening;
  END IF;
  RETURN newest;
END $$;
COMMENT ON FUNCTION last_checkpoint IS 'An account''s newest checkpoint, or its opening balances if those are as new';

-- Each ORDER BY leaves the index by account as the only plan. The times only select the partitions. They have a day's
-- margin, because the time of an older release could step back at an election.
CREATE FUNCTION add_checkpoint(owner bigint, event bigint, last_trade bigint, event_time timestamptz) RETURNS void
LANGUAGE plpgsql SET search_path = "${flyway:defaultSchema}", pg_temp AS $$
DECLARE
  previous balance_checkpoints := last_checkpoint(owner);
  since timestamptz := previous.booked_at - interval '24 hours';
  until timestamptz := event_time + interval '24 hours';
  first_derived bigint := (SELECT first_trade_id FROM ledger_layout);
  follows_archive boolean := previous.sequence > 0 AND previous.sequence = (SELECT sequence FROM opening_position);
  assets_held integer[] := ARRAY(SELECT asset_id FROM balances WHERE account_id = owner);
  -- A fee can pass through one of the exchange's own accounts without creating a balance.
  assets_booked integer[] := CASE WHEN owner < 1000 THEN ARRAY(SELECT asset_id FROM assets) ELSE assets_held END;
BEGIN
  WITH fills AS MATERIALIZED (
    -- Summing by market first is several times as fast as deriving each entry.
    SELECT instrument_id, base_asset, quote_asset, sums.*
    FROM instruments i CROSS JOIN LATERAL (
      SELECT side, trade_id >= first_derived AS is_derived, sum(quantity) AS quantity, sum(notional) AS notional,
        sum(fee) AS fee, bool_or(fee <> 0) AS has_fee
      FROM (
        (SELECT 3 - taker_side AS side, trade_id, quantity, notional, maker_fee AS fee FROM trades
          WHERE maker_account = owner AND instrument_id = i.instrument_id
            AND trade_id > previous.last_trade_id AND trade_id <= last_trade AND traded_at BETWEEN since AND until
          ORDER BY trade_id NULLS FIRST)
        UNION ALL
        (SELECT taker_side, trade_id, quantity, notional, taker_fee FROM trades
          WHERE taker_account = owner AND instrument_id = i.instrument_id
            AND trade_id > previous.last_trade_id AND trade_id <= last_trade AND traded_at BETWEEN since AND until
          ORDER BY trade_id NULLS FIRST)) sides
      GROUP BY 1, 2) sums
    WHERE base_asset = ANY (assets_held) AND quote_asset = ANY (assets_held)),
  fee_income AS (
    SELECT instrument_id, sum(maker_fee) + sum(taker_fee) AS amount FROM (
      SELECT instrument_id, maker_fee, taker_fee FROM trades
      WHERE owner = 1 AND trade_id > greatest(previous.last_trade_id, first_derived - 1) AND trade_id <= last_trade
        AND traded_at BETWEEN since AND until AND (maker_fee <> 0 OR taker_fee <> 0)
      ORDER BY trade_id) paying
    GROUP BY instrument_id),
  changes (asset_id, kind, amount) AS MATERIALIZED (
    SELECT held.id, e.kind::integer, sum(e.amount)
    FROM unnest(assets_booked) AS held (id) CROSS JOIN LATERAL (
      SELECT kind, amount FROM stored_entries
      WHERE account_id = ANY (ARRAY[owner]) AND asset_id = held.id AND sequence > previous.sequence AND sequence <= event
        AND booked_at BETWEEN since AND until
      ORDER BY account_id, sequence) e
    GROUP BY 1, 2
    UNION ALL
    SELECT leg.* FROM fills, LATERAL (VALUES
      (base_asset, 1, (3 - 2 * side) * quantity), (quote_asset, 1, (2 * side - 3) * notional), (quote_asset, 2, -fee)
    ) AS leg (asset_id, kind, amount)
    WHERE is_derived AND (leg.kind = 1 OR has_fee)
    UNION ALL
    SELECT (SELECT quote_asset FROM instruments WHERE instrument_id = f.instrument_id), 2, amount FROM fee_income f),
  sums AS (
    SELECT asset_id, sum(amount)::bigint AS total FROM (
      SELECT * FROM unnest(previous.asset_ids, previous.totals) AS earlier (asset_id, amount)
      UNION ALL
      SELECT asset_id, amount FROM changes) parts
    GROUP BY asset_id HAVING sum(amount) <> 0)
  INSERT INTO balance_checkpoints
  SELECT owner, event, last_trade, event_time, coalesce(array_agg(asset_id), '{}'), coalesce(array_agg(total), '{}'),
    CASE WHEN NOT follows_archive THEN ARRAY(SELECT DISTINCT 10::bigint * asset_id + kind FROM changes) END,
    CASE WHEN NOT follows_archive THEN ARRAY(SELECT DISTINCT 10 * instrument_id + side FROM fills) END
  FROM sums;
END $$;
COMMENT ON FUNCTION add_checkpoint IS 'One step of add_balance_checkpoints';

-- A hash of the sequence picks the events. Every account thus gets checkpoints in proportion to its entries, and no
-- count has to be kept for each. The fee account gets one at every picked event, so its newest shows where to go on.
CREATE FUNCTION add_balance_checkpoints(spacing integer, max_events integer) RETURNS boolean LANGUAGE plpgsql
SET search_path = "${flyway:defaultSchema}", pg_temp SET plan_cache_mode = force_generic_plan SET enable_seqscan = off
SET enable_bitmapscan = off SET enable_sort = off SET enable_incremental_sort = off SET jit = off AS $$
DECLARE
  done balance_checkpoints;
  picked record;
BEGIN
  -- This keeps out other callers, and keeps archiving from taking rows that are about to be summed. It blocks no reader.
  LOCK opening_position IN SHARE ROW EXCLUSIVE MODE;

  FOR step IN 1..max_events LOOP
    done := last_checkpoint(1);
    WITH trade AS MATERIALIZED (
      SELECT sequence, trade_id, traded_at AS booked_at, ARRAY[maker_account, taker_account] AS parties FROM trades
      WHERE trade_id > done.last_trade_id AND traded_at >= done.booked_at - interval '24 hours'
        AND hashint8(sequence) % spacing = 0
      ORDER BY trade_id LIMIT 1),
    earlier_entry AS MATERIALIZED (
      SELECT sequence, booked_at FROM stored_entries
      WHERE sequence > done.sequence AND sequence < coalesce((SELECT sequence FROM trade), 9223372036854775807)
        AND booked_at >= done.booked_at - interval '24 hours' AND hashint8(sequence) % spacing = 0
      ORDER BY sequence LIMIT 1)
    SELECT * INTO picked FROM trade WHERE NOT EXISTS (SELECT FROM earlier_entry)
    UNION ALL
    SELECT sequence, greatest(done.last_trade_id, last_trade_until(sequence)), booked_at,
      ARRAY(SELECT account_id FROM stored_entries WHERE sequence = e.sequence AND booked_at = e.booked_at)
    FROM earlier_entry e;
    IF NOT FOUND THEN
      RETURN true;
    END IF;

    PERFORM add_checkpoint(owner, picked.sequence, picked.trade_id, picked.booked_at)
    FROM (SELECT DISTINCT unnest(picked.parties || 1::bigint)) AS parties (owner) WHERE owner > 0;
  END LOOP;
  RETURN false;
END $$;
COMMENT ON FUNCTION add_balance_checkpoints IS
  'Adds checkpoints for the parties to one in "spacing" of the events that change a total. True if none is left';
