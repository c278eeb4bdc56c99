-- A cursor over all trades for outside systems. A plain "WHERE trade_id > ..." would silently pass over archived trades,
-- and over those that have been given the ids of lost trades after a restore.
--
-- The function checks its caller by name instead of relying on a GRANT. A dump that contains a GRANT cannot be loaded
-- into a server that lacks the role, and a dump that is loaded without privileges would open the function to everybody.

CREATE FUNCTION trades_after(after_trade_id bigint, after_sequence bigint, max_rows integer DEFAULT 1000)
RETURNS TABLE (trade_id bigint, symbol text, price numeric, quantity numeric, notional numeric, taker_side text,
  maker_order_id bigint, taker_order_id bigint, maker_account bigint, taker_account bigint, maker_fee numeric,
  taker_fee numeric, sequence bigint, traded_at timestamptz, kind text)
LANGUAGE plpgsql STABLE SECURITY DEFINER
SET search_path = pg_catalog, "${flyway:defaultSchema}", pg_temp SET plan_cache_mode = force_custom_plan AS $$
#variable_conflict use_column
DECLARE
  written bigint;
  missing record;
  survivor record;
BEGIN
  IF NOT has_table_privilege(session_user, 'trades', 'SELECT') AND NOT EXISTS (
      SELECT FROM pg_roles WHERE rolname = 'trade_feed' AND pg_has_role(session_user, oid, 'MEMBER')) THEN
    RAISE insufficient_privilege USING MESSAGE = 'only the role trade_feed and its members may read the trade feed';
  END IF;
  IF (after_trade_id >= 0 AND after_sequence >= 0 AND (after_trade_id = 0) = (after_sequence = 0)
      AND max_rows BETWEEN 1 AND 100000) IS NOT TRUE THEN
    RAISE invalid_parameter_value USING
      MESSAGE = 'give a trade''s trade_id and sequence, or 0 and 0, and ask for 1 to 100000 rows';
  END IF;

  written := coalesce((SELECT sequence FROM journal_position WHERE consumer = 'ledger'), 0);
  IF after_sequence > written THEN
    RAISE 'the ledger is at sequence %, before %: try again when it has caught up', written, after_sequence
      USING ERRCODE = 'TF001';
  END IF;

  -- An exported period counts as missing, because its partitions can be replaced under this snapshot.
  SELECT * INTO missing
  FROM (SELECT *, lag(last_trade_id, 1, 0::bigint) OVER (ORDER BY to_time) AS previous_trade_id FROM archive_periods) p
  WHERE state IN ('exported', 'archived', 'restoring') AND last_trade_id > greatest(after_trade_id, previous_trade_id)
  ORDER BY to_time LIMIT 1;
  IF after_trade_id >= missing.previous_trade_id THEN
    RAISE 'the next trades are archived: run exchange history restore --from % --before %',
      (missing.from_time AT TIME ZONE 'UTC')::date, (missing.to_time AT TIME ZONE 'UTC')::date
      USING ERRCODE = 'TF002',
        HINT = format('To leave them out, continue after (%s, %s).', missing.last_trade_id, missing.last_sequence);
  END IF;

  -- The end of an archived period stands in for the row of its last trade.
  IF after_trade_id > 0
      AND NOT EXISTS (SELECT FROM trades WHERE trade_id = after_trade_id AND sequence = after_sequence)
      AND NOT EXISTS (SELECT FROM archive_periods WHERE last_trade_id = after_trade_id AND last_sequence >= after_sequence)
  THEN
    SELECT * INTO survivor FROM (
      (SELECT trade_id, sequence FROM trades WHERE trade_id <= after_trade_id AND sequence < after_sequence
        ORDER BY trade_id DESC LIMIT 1)
      UNION ALL SELECT last_trade_id, last_sequence FROM archive_periods
        WHERE last_trade_id BETWEEN 1 AND after_trade_id AND last_sequence < after_sequence
      UNION ALL SELECT 0, 0) earlier
    ORDER BY trade_id DESC, sequence LIMIT 1;
    RAISE 'there is no trade % at sequence %: if a restore or take-over has lost it, '
      'discard what you have stored after (%, %), and continue from there',
      after_trade_id, after_sequence, survivor.trade_id, survivor.sequence USING ERRCODE = 'TF003';
  END IF;

  RETURN QUERY
    SELECT trade_id, symbol, price, quantity, notional, taker_side, maker_order_id, taker_order_id, maker_account,
      taker_account, maker_fee, taker_fee, sequence, traded_at, kind
    FROM trades_decimal
    WHERE trade_id > after_trade_id AND (missing.previous_trade_id IS NULL OR trade_id <= missing.previous_trade_id)
    ORDER BY trade_id LIMIT max_rows;
END $$;
COMMENT ON FUNCTION trades_after(bigint, bigint, integer) IS
  'The trades that follow a stored one, in order. It fails rather than skip a trade';
