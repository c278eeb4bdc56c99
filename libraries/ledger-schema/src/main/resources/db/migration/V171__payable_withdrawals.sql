-- One rule says whether a withdrawal may be paid, and who pays it. docs/contributors/custody.md.

CREATE FUNCTION database_identity() RETURNS text LANGUAGE sql STABLE SET search_path = pg_catalog, pg_temp AS $$
  SELECT concat_ws('/', system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8), oid)
  FROM pg_control_system(), pg_database WHERE datname = current_database() AND NOT pg_is_in_recovery() $$;
COMMENT ON FUNCTION database_identity IS 'Changes with every restore and failover of this database. Null on a standby';

CREATE TABLE withdrawal_payers (
  only_row         boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  adapter_assets   text[]  NOT NULL,
  custodian_assets text[]  NOT NULL DEFAULT '{}',
  claims_of        text
);
COMMENT ON TABLE withdrawal_payers IS 'Written by the active ledger adapter. Nothing is payable without this row';
COMMENT ON COLUMN withdrawal_payers.adapter_assets IS 'The assets that the adapter pays on DeCoin or on a network';
COMMENT ON COLUMN withdrawal_payers.custodian_assets IS
  'The assets of which the custodian has paid a withdrawal. It is not asked about others, which a clerk may have paid';
COMMENT ON COLUMN withdrawal_payers.claims_of IS
  'The database_identity() for which withdrawal_claims is complete. Under any other, claims may have been lost';

CREATE TABLE withdrawal_claims (
  withdrawal_id      bigint      PRIMARY KEY,
  payer              text        NOT NULL CHECK (payer IN ('adapter', 'outside', 'nobody')),
  claimed_at         timestamptz NOT NULL DEFAULT clock_timestamp(),
  is_reported_unpaid boolean     NOT NULL DEFAULT false
);
CREATE INDEX withdrawal_claims_unpaid ON withdrawal_claims (withdrawal_id) WHERE is_reported_unpaid;
COMMENT ON TABLE withdrawal_claims IS 'A row is stored before a withdrawal can be paid. Only that payer may then end it';
COMMENT ON COLUMN withdrawal_claims.payer IS 'outside: a clerk or the custodian; nobody: it is being refunded';
COMMENT ON COLUMN withdrawal_claims.is_reported_unpaid IS
  'The custodian has put it on hold. The claim ends when the custodian next asks for its list';

CREATE TABLE withdrawal_stops (
  withdrawal_id bigint      PRIMARY KEY,
  reason        text        NOT NULL,
  author        text        NOT NULL,
  stopped_at    timestamptz NOT NULL DEFAULT clock_timestamp()
);
COMMENT ON TABLE withdrawal_stops IS 'Withdrawals that an operator has asked to refund. A stop is final';
COMMENT ON COLUMN withdrawal_stops.reason IS 'The customer sees it';

CREATE TABLE withdrawal_reports (
  withdrawal_id bigint      NOT NULL,
  reference     text        NOT NULL,
  author        text        NOT NULL,
  reported_at   timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (withdrawal_id, reference)
);
COMMENT ON TABLE withdrawal_reports IS 'Withdrawals that a clerk has marked as paid, subject to a second operator''s approval';

ALTER TABLE vault_record ADD COLUMN unknown_withdrawals bigint[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN vault_record.unknown_withdrawals IS
  'Withdrawals that are older than its file. The vault neither pays nor refunds them, so an operator must end them';

-- OFFSET 0 makes each join a lookup, even in a plan that was cached while the tables were small.
CREATE VIEW open_withdrawals AS
SELECT w.withdrawal_id, w.account_id, a.name AS asset, w.amount, w.fee, w.address, w.beneficiary, w.requested_at,
  CASE WHEN c.payer IS NOT NULL THEN c.payer
    WHEN f.was_attempted OR ARRAY[a.name] <@ (SELECT adapter_assets FROM withdrawal_payers) THEN 'adapter'
    WHEN EXISTS (SELECT FROM withdrawal_payers) THEN 'outside' END AS payer,
  array_remove(ARRAY[
    CASE WHEN f.stop_reason IS NOT NULL THEN 'stopped' END,
    CASE WHEN f.is_reported THEN 'reported_paid' END,
    CASE WHEN (SELECT status <> 1 FROM accounts o WHERE o.account_id = w.account_id) THEN 'account_blocked' END,
    CASE WHEN w.asset_id IN (SELECT asset_id FROM withdrawal_rules WHERE NOT enabled) THEN 'asset_disabled' END,
    CASE WHEN a.name IN (SELECT asset FROM paused_assets) THEN 'asset_paused' END,
    CASE WHEN h.state = 'held' AND h.network IS NULL THEN 'held_item' END,
    CASE WHEN k.state IS NULL THEN 'not_checked' WHEN k.state = 'waiting' THEN 'check_waiting' END],
    NULL) AS obstacles,
  f.stop_reason,
  f.is_reported OR coalesce(c.payer <> 'nobody', f.was_attempted
    OR NOT EXISTS (SELECT FROM withdrawal_payers WHERE claims_of = database_identity())) AS may_be_paid,
  CASE WHEN NOT c.is_reported_unpaid THEN c.claimed_at END AS claimed_at,
  f.is_signed, k.state AS check_state, k.wait_reason, h.state AS held_state
FROM withdrawals w JOIN assets a USING (asset_id)
  LEFT JOIN LATERAL (SELECT * FROM withdrawal_claims WHERE withdrawal_id = w.withdrawal_id OFFSET 0) c ON true
  LEFT JOIN LATERAL (SELECT * FROM withdrawal_checks WHERE withdrawal_id = w.withdrawal_id OFFSET 0) k ON true
  LEFT JOIN LATERAL (SELECT * FROM held_items WHERE kind = 'withdrawal' AND item = w.withdrawal_id::text OFFSET 0) h
    ON true
  CROSS JOIN LATERAL (SELECT
    coalesce(
      (SELECT reason FROM withdrawal_stops WHERE withdrawal_id = w.withdrawal_id),
      CASE WHEN k.state = 'refused' THEN k.reason
        WHEN h.state = 'rejected' THEN CASE WHEN h.network IS NULL THEN h.reason ELSE 'rejected by the operator' END
        WHEN w.cancel_requested_at IS NOT NULL THEN 'cancelled by the customer' END) AS stop_reason,
    EXISTS (SELECT FROM withdrawal_reports WHERE withdrawal_id = w.withdrawal_id OFFSET 0) AS is_reported,
    EXISTS (SELECT FROM network_payouts WHERE withdrawal_id = w.withdrawal_id OFFSET 0)
      OR EXISTS (SELECT FROM withdrawal_payouts WHERE withdrawal_id = w.withdrawal_id OFFSET 0) AS was_attempted,
    EXISTS (SELECT FROM network_payouts WHERE withdrawal_id = w.withdrawal_id OFFSET 0)
      OR EXISTS (SELECT FROM settlement_transfers WHERE withdrawal_id = w.withdrawal_id AND state <> 'failed' OFFSET 0)
      AS is_signed
    OFFSET 0) f
WHERE w.state = 1;
COMMENT ON VIEW open_withdrawals IS 'A withdrawal may be paid by its payer, once claimed, while it has no obstacles';
COMMENT ON COLUMN open_withdrawals.payer IS 'As in withdrawal_claims. Null until a ledger adapter has named its assets';
COMMENT ON COLUMN open_withdrawals.stop_reason IS 'Why it is to be refunded; null unless it is';
COMMENT ON COLUMN open_withdrawals.may_be_paid IS 'False only if no payer can have taken it';
COMMENT ON COLUMN open_withdrawals.is_signed IS 'The adapter has a payment for it, which goes on despite any obstacle';
