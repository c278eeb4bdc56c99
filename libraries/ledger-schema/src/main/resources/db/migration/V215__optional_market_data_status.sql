-- An exchange without a market data publisher does not measure market data. docs/operators/matching-service.md.

ALTER TABLE status_minutes ALTER COLUMN market_data DROP NOT NULL;
COMMENT ON COLUMN status_minutes.market_data IS 'Like trading; null if no gateway was configured with a publisher';
DROP INDEX status_minutes_down;
CREATE INDEX status_minutes_down ON status_minutes (minute)
  WHERE (trading | funds) <> 0::bit(60) OR market_data <> 0::bit(60);
CREATE INDEX status_minutes_market_data ON status_minutes (minute) WHERE market_data IS NOT NULL;
CREATE INDEX status_minutes_no_market_data ON status_minutes (minute) WHERE market_data IS NULL;

-- For the functions through which gateways write. In them, current_user is the owner of the tables.
CREATE FUNCTION require_status_writer() RETURNS void
LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
BEGIN
  IF NOT pg_has_role(session_user, current_user, 'MEMBER') AND NOT EXISTS (
      SELECT FROM pg_namespace WHERE nspname = 'fix' AND pg_has_role(session_user, nspowner, 'MEMBER')) THEN
    RAISE insufficient_privilege USING MESSAGE = 'only the gateways'' role, which owns the schema fix, records status';
  END IF;
END $$;

CREATE OR REPLACE FUNCTION record_status(gateway bigint, measured status_minutes) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
DECLARE
  oldest CONSTANT timestamptz := date_trunc('minute', now()) - interval '91 days';
  first timestamptz;
  last timestamptz;
BEGIN
  PERFORM require_status_writer();
  PERFORM pg_advisory_xact_lock(hashtext('status_minutes'));
  SELECT min(minute), max(minute) INTO first, last FROM status_minutes;
  -- Setting an exchange up is no outage, and a gateway with a wrong clock must not fill the future with one.
  IF first IS NULL AND measured.trading <> 0::bit(60)
      OR measured.minute NOT BETWEEN coalesce(first, oldest) AND now() + interval '1 minute' THEN
    RETURN;
  END IF;
  -- Likewise, the history of log-in begins with the first whole minute in which it worked.
  IF measured.log_in <> 0::bit(60) AND NOT EXISTS (SELECT FROM status_minutes WHERE log_in IS NOT NULL) THEN
    measured.log_in := NULL;
  END IF;
  -- Nor is the time before a gateway's start an outage of the publisher that was added with that start.
  IF measured.market_data <> 0::bit(60) AND EXISTS (
      SELECT FROM status_minutes WHERE minute = least(last, measured.minute - interval '1 minute')
        AND market_data IS NULL AND gateway <> ALL (gateways)) THEN
    measured.market_data := NULL;
  END IF;
  INSERT INTO status_minutes (minute, market_data, log_in) SELECT generate_series(
    greatest(coalesce(last + interval '1 minute', measured.minute), oldest), measured.minute, interval '1 minute'),
    CASE WHEN measured.market_data IS NOT NULL THEN ~0::bit(60) END,
    CASE WHEN measured.log_in IS NOT NULL THEN ~0::bit(60) END;
  UPDATE status_minutes m SET trading = m.trading & measured.trading, funds = m.funds & measured.funds,
    market_data = coalesce(m.market_data & measured.market_data, m.market_data, measured.market_data),
    log_in = coalesce(m.log_in & measured.log_in, m.log_in, measured.log_in),
    latencies = add_latencies(m.latencies, measured.latencies),
    ledger_lag_ms = greatest(m.ledger_lag_ms, measured.ledger_lag_ms),
    disk_percent = greatest(m.disk_percent, measured.disk_percent), gateways = m.gateways || gateway
  WHERE m.minute = measured.minute AND gateway <> ALL (m.gateways);
  IF FOUND THEN
    INSERT INTO status_days AS d VALUES ((measured.minute AT TIME ZONE 'UTC')::date, measured.latencies)
    ON CONFLICT (day) DO UPDATE SET latencies = add_latencies(d.latencies, excluded.latencies);
  END IF;
  DELETE FROM status_minutes WHERE minute < oldest;
END $$;
