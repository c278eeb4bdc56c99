-- Every version of every transaction that the exchange signs on the networks of NETWORKS_FILE: payouts, sweeps, gas
-- funding and transfers between wallets. A row is committed before its transaction is broadcast. For all but sweeps,
-- the vault's file is what counts, and missing rows are written again from it.

CREATE TABLE network_transactions (
  network        text           NOT NULL,
  transaction_id text           NOT NULL,
  payment        bigint         NOT NULL,
  version        integer        NOT NULL,
  wallet         integer        NOT NULL,
  nonce          bigint         NOT NULL,
  recipient      text,
  asset          text,
  units          numeric(78, 0),
  omits          boolean        NOT NULL,
  gas            bigint         NOT NULL,
  max_fee        numeric(78, 0) NOT NULL,
  priority_fee   numeric(78, 0) NOT NULL,
  raw            text           NOT NULL,
  signed_ms      bigint         NOT NULL,
  outcome        text           NOT NULL CHECK (outcome IN
    ('TAKEN', 'UNDERPRICED', 'CONFLICTING', 'UNFUNDED', 'UNKNOWN', 'REFUSED')),
  reason         text,
  refusals       integer        NOT NULL,
  closed_at      timestamptz,
  PRIMARY KEY (network, transaction_id)
);
COMMENT ON TABLE network_transactions IS 'Signed transactions, until a day after their payment is closed';
COMMENT ON COLUMN network_transactions.payment IS
  'The vault''s number, or below 0 for a sweep. Its versions conflict, so the network takes one at most';
COMMENT ON COLUMN network_transactions.wallet IS 'The paying wallet; for a sweep, minus the id of the account';
COMMENT ON COLUMN network_transactions.recipient IS 'With asset and units: NULL if the payment is for withdrawals';
COMMENT ON COLUMN network_transactions.omits IS 'Whether this version leaves out an output of the payment';
COMMENT ON COLUMN network_transactions.gas IS 'On Bitcoin the size in vB, and max_fee is per vB';
COMMENT ON COLUMN network_transactions.outcome IS 'With reason: what the nodes said to its last broadcast';
COMMENT ON COLUMN network_transactions.refusals IS 'Broadcasts in a row that every node refused, counted up to 3';
CREATE INDEX network_transactions_closed ON network_transactions (network, closed_at);
CREATE INDEX network_transactions_payment ON network_transactions (network, payment);
CREATE INDEX network_transactions_cancelled ON network_transactions (network, recipient) WHERE omits;
