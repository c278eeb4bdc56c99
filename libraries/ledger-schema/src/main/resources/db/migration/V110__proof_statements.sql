-- The proof of reserves: one row for each statement. The active ledger adapter writes it, and keeps the trees in memory.
-- docs/proof-of-reserves.md explains it.

CREATE TABLE proof_statements (
  number    bigint      PRIMARY KEY CHECK (number > 0),
  stated_at timestamptz NOT NULL,
  sequence  bigint      NOT NULL,
  statement text        NOT NULL,
  signature text        NOT NULL
);
COMMENT ON TABLE proof_statements IS 'Signed totals and roots of all balances; each names the hash of the one before';
COMMENT ON COLUMN proof_statements.sequence IS 'Journal sequence after which the balances were taken';
COMMENT ON COLUMN proof_statements.signature IS 'Ed25519 of the statement, in hex';
