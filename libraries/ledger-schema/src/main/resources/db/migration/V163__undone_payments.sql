-- Payments stay watched after their confirmations, and a standby vault can take over. docs/contributors/custody.md.

ALTER TABLE network_transactions ADD COLUMN closed_height bigint, ADD COLUMN coins text[];
COMMENT ON TABLE network_transactions IS
  'Signed transactions, for at least a day after their payment is closed, and while a reorg can reopen it';
COMMENT ON COLUMN network_transactions.closed_height IS 'A reorg of this block reopens the payment';
COMMENT ON COLUMN network_transactions.coins IS 'On Bitcoin, once closed: the coins of all versions of the payment';

UPDATE network_transactions t SET closed_height = mined.block_height
FROM (SELECT network, payment, max(block_height) AS block_height
  FROM network_transactions JOIN network_flows USING (network, transaction_id) GROUP BY 1, 2) mined
WHERE t.network = mined.network AND t.payment = mined.payment AND t.closed_at IS NOT NULL;

CREATE TABLE network_undone_payments (
  network        text        NOT NULL,
  payment        bigint      NOT NULL,
  transaction_id text        NOT NULL,
  is_written_off boolean     NOT NULL DEFAULT false,
  undone_at      timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (network, payment)
);
COMMENT ON TABLE network_undone_payments IS 'Confirmed payments that a reorg has removed, until they are confirmed again';
COMMENT ON COLUMN network_undone_payments.transaction_id IS 'The first known version, by which messages name the payment';
COMMENT ON COLUMN network_undone_payments.is_written_off IS 'Set by an operator once the payment can never be mined';

ALTER TABLE network_flows ADD COLUMN outcome text, ADD COLUMN outcome_seal bytea;
COMMENT ON COLUMN network_flows.outcome IS
  'Of the exchange''s own transactions: a line with address, asset and units for each amount that all nodes saw paid';
COMMENT ON COLUMN network_flows.outcome_seal IS 'Authenticates the outcome and its block, which the nodes may prune';

CREATE TABLE network_opened_addresses (
  network text NOT NULL,
  address text NOT NULL,
  PRIMARY KEY (network, address)
);
COMMENT ON TABLE network_opened_addresses IS
  'On Bitcoin: the wallet and the cold address, once their coins from before they were watched have been loaded';

CREATE TABLE vault_record (
  is_only_row boolean PRIMARY KEY DEFAULT true CHECK (is_only_row),
  record_id   text    NOT NULL,
  epoch       bigint  NOT NULL,
  standbys    text[]  NOT NULL
);
COMMENT ON TABLE vault_record IS 'The vault whose signatures the ledger adapter has used last';
COMMENT ON COLUMN vault_record.record_id IS 'The identity of its file; empty for a vault of version 0.5.0 or earlier';
COMMENT ON COLUMN vault_record.epoch IS 'The number of takeovers. No signature from an earlier epoch is used';
COMMENT ON COLUMN vault_record.standbys IS 'The standbys that have all of its payments. Only these can be promoted';
