-- Gateways look up the request id of each withdrawal and transfer that has an Idempotency-Key.
-- docs/developers/rest-api.md, docs/operators/backup.md.

-- These are not unique, because earlier releases executed a key again once the cluster had forgotten it.
SELECT add_index('withdrawals_request', 'withdrawals', '(request_id)');
SELECT add_index('transfers_request', 'transfers', '(request_id)');

CREATE TABLE lost_withdrawals (
  account_id       bigint      NOT NULL,
  withdrawal_id    bigint      NOT NULL,
  asset            text        NOT NULL,
  amount           bigint      NOT NULL,
  address          text        NOT NULL,
  state            smallint    NOT NULL,
  transaction_id   text,
  reference        text,
  reason           text,
  request_id       uuid,
  fee              bigint,
  max_fee          bigint,
  beneficiary_hash text,
  requested_at     timestamptz,
  sequence         bigint      NOT NULL,
  changed_at       timestamptz NOT NULL,
  PRIMARY KEY (account_id, withdrawal_id, asset, amount)
);
COMMENT ON TABLE lost_withdrawals IS
  'Withdrawals that only a replaced database has. "settlement adopt" records them, so that their keys stay used';
COMMENT ON COLUMN lost_withdrawals.request_id IS
  'With fee, beneficiary_hash and requested_at: null if the source is an extract of version 0.6.0';
COMMENT ON COLUMN lost_withdrawals.beneficiary_hash IS 'SHA-256 in hex of the name, which is empty if none was given';
COMMENT ON COLUMN lost_withdrawals.sequence IS 'With changed_at: the withdrawal''s last event in the lost journal';

CREATE VIEW lost_payments AS
SELECT account_id, withdrawal_id, asset, amount, NULL AS address, regexp_replace(transaction_id, '^0x', '') AS transaction_id
FROM network_forgotten f WHERE NOT EXISTS (SELECT FROM withdrawals w
  WHERE w.withdrawal_id = f.withdrawal_id AND w.account_id = f.account_id AND w.amount = f.amount AND w.state = 3)
UNION ALL
SELECT account_id, subject, 'DEC', amount, recipient, tx_id FROM settlement_adoptions WHERE kind = 'payout' AND NOT is_booked
UNION ALL
SELECT account_id, substring(details ->> 'reason' FROM '\d{1,18}')::bigint, assets.name, -(details ->> 'amount')::bigint,
  NULL, NULL
FROM admin_audit JOIN assets ON assets.asset_id = (details ->> 'assetId')::integer
WHERE event = 'BalanceChanged' AND details ->> 'reason' ~ '^withdrawal \d+, paid by ';
COMMENT ON VIEW lost_payments IS
  'Payments of lost withdrawals that a chain proves, and the debits for lost withdrawals. One payment can be in both';
COMMENT ON COLUMN lost_payments.account_id IS 'Null for a payment on DeCoin whose account is unknown';
COMMENT ON COLUMN lost_payments.amount IS 'Asset units, 10^-8. That of a debit can include a network fee';

SELECT add_index('settlement_adoptions_lost', 'settlement_adoptions', $$(amount) WHERE kind = 'payout' AND NOT is_booked$$);
SELECT add_index('admin_audit_lost_payments', 'admin_audit',
  $$(account_id) WHERE event = 'BalanceChanged' AND details ->> 'reason' ~ '^withdrawal \d+, paid by '$$);
