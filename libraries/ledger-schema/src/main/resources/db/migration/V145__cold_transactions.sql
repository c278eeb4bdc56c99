-- A hardware wallet signs an input only if it is given the transaction that created it. Cold coins are kept for years,
-- and by then the nodes may have pruned that transaction's block.
CREATE TABLE network_cold_transactions (
  network        text  NOT NULL,
  transaction_id text  NOT NULL,
  raw            bytea NOT NULL,
  PRIMARY KEY (network, transaction_id)
);
COMMENT ON TABLE network_cold_transactions IS
  'On Bitcoin: transactions that paid the cold address. Those that are missing here are read from a node''s blocks';
COMMENT ON COLUMN network_cold_transactions.raw IS 'The serialized transaction, without its witness';
