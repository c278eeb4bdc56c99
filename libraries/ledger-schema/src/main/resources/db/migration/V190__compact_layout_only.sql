-- From here on, every database has the compact layout. The ledger adapter writes no other.

DO $$
DECLARE
  side text;
BEGIN
  -- An archive run may take hours, so a database that needs neither change must not wait for it.
  IF (SELECT switched_at IS NOT NULL FROM ledger_layout)
    AND to_regclass('trades_maker_account') IS NULL AND to_regclass('trades_taker_account') IS NULL THEN
    RETURN;
  END IF;
  -- The key is that of the adapter's MaintenanceSession, "HIST".
  PERFORM pg_advisory_xact_lock(x'48495354'::bigint);
  PERFORM switch_layout();

  -- An index by account alone serves queries until the adapter has built its successor in the background.
  FOREACH side IN ARRAY ARRAY['trades_maker', 'trades_taker'] LOOP
    UPDATE pending_indexes SET replaces = side || '_account' WHERE name = side || '_market';
    IF NOT FOUND THEN
      EXECUTE format('DROP INDEX IF EXISTS %I', side || '_account');
    END IF;
  END LOOP;
END $$;
COMMENT ON FUNCTION switch_layout IS 'Switches to the compact layout, or changes nothing. A migration has called it';

-- Its triggers stopped builds that cannot run at encoding version 13.
DROP FUNCTION refuse_older_build CASCADE;
