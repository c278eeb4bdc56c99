-- What the status page and the operators' page keep. docs/operators-page.md.

-- Measurements ------------------------------------------------------------------------------------------------------

CREATE TABLE status_minutes (
  minute timestamptz PRIMARY KEY,
  trading bit(60) NOT NULL DEFAULT ~0::bit(60),
  market_data bit(60) NOT NULL DEFAULT ~0::bit(60),
  funds bit(60) NOT NULL DEFAULT ~0::bit(60),
  latencies jsonb NOT NULL DEFAULT '{}',
  ledger_lag_ms bigint,
  disk_percent real,
  gateways bigint[] NOT NULL DEFAULT '{}'
);
CREATE INDEX status_minutes_down ON status_minutes (minute) WHERE (trading | market_data | funds) <> 0::bit(60);
COMMENT ON TABLE status_minutes IS 'What the gateways measured, for 91 days and without gaps';
COMMENT ON COLUMN status_minutes.trading IS 'A bit a second: 1 if no gateway saw it work. Likewise market_data, funds';
COMMENT ON COLUMN status_minutes.latencies IS 'Number of commands by the upper bound of their latency, in ms';
COMMENT ON COLUMN status_minutes.disk_percent IS 'Of the fullest node';
COMMENT ON COLUMN status_minutes.gateways IS 'Whose measurements are in it, so that a repeated one counts once';

CREATE TABLE status_days (
  day date PRIMARY KEY,
  latencies jsonb NOT NULL
);
COMMENT ON TABLE status_days IS 'The sum of the latencies in status_minutes, by UTC day';

CREATE TABLE status_notes (
  note_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  incident timestamptz,
  text text NOT NULL,
  author text NOT NULL,
  written_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE status_notes IS 'What operators say on the status page; the author is not shown there';
COMMENT ON COLUMN status_notes.incident IS 'The minute in which it began; null for an announcement';

CREATE FUNCTION add_latencies(one jsonb, other jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
  SELECT coalesce(jsonb_object_agg(key, commands), '{}') FROM (
    SELECT key, sum(value::bigint) AS commands
    FROM (SELECT * FROM jsonb_each(one) UNION ALL SELECT * FROM jsonb_each(other)) pairs GROUP BY key) sums $$;

CREATE AGGREGATE sum_latencies(jsonb) (SFUNC = add_latencies, STYPE = jsonb, INITCOND = '{}');

CREATE FUNCTION latency_ms(latencies jsonb, share numeric) RETURNS numeric LANGUAGE sql IMMUTABLE AS $$
  SELECT trim_scale(min(bound)) FROM (
    SELECT key::numeric AS bound, sum(value::bigint) OVER (ORDER BY key::numeric) AS within,
      sum(value::bigint) OVER () AS commands
    FROM jsonb_each(latencies)) bounds WHERE within >= share * commands $$;
COMMENT ON FUNCTION latency_ms IS 'The bound within which this share of the commands was answered; null without any';

CREATE FUNCTION utc_text(moment timestamptz) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT to_char(moment AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') $$;

-- The gateways' role may only read this schema, and may be made after this migration: so it writes through a function.
CREATE FUNCTION record_status(gateway bigint, measured status_minutes) RETURNS void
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
  INSERT INTO status_minutes (minute) SELECT generate_series(
    greatest(coalesce(last + interval '1 minute', measured.minute), oldest), measured.minute, interval '1 minute');
  UPDATE status_minutes m SET trading = m.trading & measured.trading,
    market_data = m.market_data & measured.market_data, funds = m.funds & measured.funds,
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

-- Customers ---------------------------------------------------------------------------------------------------------

-- A schema of its own, because gateways may read all of this one.
CREATE SCHEMA desk;

CREATE TABLE desk.names (
  account_id bigint PRIMARY KEY,
  name text NOT NULL,
  words tsvector NOT NULL
);
CREATE INDEX names_words ON desk.names USING gin (words);
COMMENT ON TABLE desk.names IS 'What operators call a customer: nobody gives a name to sign up';
COMMENT ON COLUMN desk.names.words IS 'In lower case and without accents';

CREATE TABLE desk.notes (
  note_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  account_id bigint NOT NULL,
  text text NOT NULL,
  author text NOT NULL,
  written_at timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX notes_account ON desk.notes (account_id, note_id);

-- 42 characters tell addresses apart, and leave out the network that may follow one of Ethereum.
CREATE INDEX withdrawals_address ON withdrawals (lower(left(address, 42)));
CREATE INDEX withdrawals_transaction ON withdrawals (transaction_id) WHERE transaction_id IS NOT NULL;
CREATE INDEX deposit_addresses_any_case ON deposit_addresses (lower(address));
CREATE INDEX network_addresses_any_case ON network_addresses (lower(address));
CREATE INDEX network_deposits_transaction ON network_deposits (transaction_id);
CREATE INDEX network_payouts_transactions ON network_payouts USING gin (transaction_ids);
