-- The status page also measures log-in. docs/operators-page.md.

ALTER TABLE status_minutes ADD COLUMN log_in bit(60);
COMMENT ON COLUMN status_minutes.log_in IS 'Like trading; null if no gateway measured an accounts service';
CREATE INDEX status_minutes_log_in ON status_minutes (minute) WHERE log_in IS NOT NULL;
CREATE INDEX status_minutes_log_in_down ON status_minutes (minute) WHERE log_in <> 0::bit(60);

CREATE OR REPLACE FUNCTION record_status(gateway bigint, measured status_minutes) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
DECLARE
  oldest CONSTANT timestamptz := date_trunc('minute', now()) - interval '91 days';
  first timestamptz;
  last timestamptz;
BEGIN
  IF NOT pg_has_role(session_user, current_user, 'MEMBER') AND NOT EXISTS (
      SELECT FROM pg_namespace WHERE nspname = 'fix' AND pg_has_role(session_user, nspowner, 'MEMBER')) THEN
    RAISE insufficient_privilege USING MESSAGE = 'only the gateways'' role, which owns the schema fix, records status';
  END IF;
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
  INSERT INTO status_minutes (minute, log_in) SELECT generate_series(
    greatest(coalesce(last + interval '1 minute', measured.minute), oldest), measured.minute, interval '1 minute'),
    CASE WHEN measured.log_in IS NOT NULL THEN ~0::bit(60) END;
  UPDATE status_minutes m SET trading = m.trading & measured.trading,
    market_data = m.market_data & measured.market_data, funds = m.funds & measured.funds,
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
