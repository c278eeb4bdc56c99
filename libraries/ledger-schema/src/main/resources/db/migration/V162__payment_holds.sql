-- No payment is made after a restore until an operator has resumed the exchange. docs/operators/backup.md.

CREATE TABLE payment_holds (
  sequence   bigint      NOT NULL,
  change_id  bigint      GENERATED ALWAYS AS IDENTITY,
  cause      text        CHECK (cause IN ('restore', 'unrepaired')),
  author     text,
  changed_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (sequence, change_id)
);
COMMENT ON TABLE payment_holds IS 'Each start and end of a hold on all payments. The row with the highest key applies';
COMMENT ON COLUMN payment_holds.sequence IS 'The end of the journal at the time, which the ledger may not have reached';
COMMENT ON COLUMN payment_holds.cause IS 'Null if the row ends a hold';
COMMENT ON COLUMN payment_holds.author IS 'The operator who has resumed the exchange; null in all other rows';

CREATE VIEW payment_hold AS
SELECT cause, changed_at FROM (SELECT * FROM payment_holds ORDER BY sequence DESC, change_id DESC LIMIT 1) latest
WHERE cause IS NOT NULL;
COMMENT ON VIEW payment_hold IS 'Has one row while all payments are held';

ALTER TABLE withdrawal_pauses ADD COLUMN account_id bigint;
COMMENT ON COLUMN withdrawal_pauses.account_id IS 'The account whose balance is negative; null for a shortfall on chain';

CREATE OR REPLACE VIEW withdrawal_pauses_open AS
SELECT * FROM withdrawal_pauses p WHERE NOT EXISTS
  (SELECT FROM held_items h WHERE h.kind = 'pause' AND h.item = p.pause_id::text AND h.state = 'released');

CREATE VIEW paused_assets AS
SELECT asset FROM withdrawal_pauses_open
UNION SELECT name FROM assets WHERE EXISTS (SELECT FROM payment_hold);
COMMENT ON VIEW paused_assets IS 'No withdrawal of these assets may be paid, whether on a chain, by bank or by a custodian';

CREATE TABLE replaced_databases (
  ended_at           timestamptz PRIMARY KEY,
  logins_compared_at timestamptz,
  reported_at        timestamptz
);
COMMENT ON TABLE replaced_databases IS 'The databases from before a restore or takeover that "settlement adopt" has read';
COMMENT ON COLUMN replaced_databases.logins_compared_at IS
  'Null in the row that this migration adds. Databases that ended before that row were replaced by an earlier release';
COMMENT ON COLUMN replaced_databases.reported_at IS 'A later "admin resume all" accepts the changes that are still lost';
INSERT INTO replaced_databases (ended_at) SELECT committed_at FROM journal_position WHERE consumer = 'ledger';

ALTER TABLE settlement_control ADD COLUMN awaits_audit boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN settlement_control.awaits_audit IS 'Settlement has resumed, but has not yet compared all wallets';
