-- DEC that nobody signed for, which every DeCoin node makes from nothing for whoever asks, again and again under the same
-- id. It counts in development only. docs/settlement.md, docs/withdrawals.md.

ALTER TABLE settlement_external_flows ADD COLUMN counts boolean NOT NULL DEFAULT true;
ALTER TABLE settlement_external_flows DROP CONSTRAINT settlement_external_flows_pkey;
ALTER TABLE settlement_external_flows ADD PRIMARY KEY (chain, tx_id, counts);
COMMENT ON COLUMN settlement_external_flows.counts IS 'False: made from nothing, set aside. The wallet has it on chain, but not in its confirmed balance';
COMMENT ON COLUMN settlement_external_flows.amount IS 'Of all blocks that hold the id';

ALTER TABLE chain_deposits ADD COLUMN repeated numeric NOT NULL DEFAULT 0;
ALTER TABLE chain_deposits ADD COLUMN last_height bigint;
COMMENT ON COLUMN chain_deposits.repeated IS 'What arrived again under the same id, which is credited once: it lies at the address and is nobody''s';
COMMENT ON COLUMN chain_deposits.last_height IS 'Newest block that holds the id; null: block_height';

-- The node makes a block only when there is something to put into it: a deposit that waits for more of them gets them.
ALTER TABLE settlement_transfers DROP CONSTRAINT settlement_transfers_kind_check;
ALTER TABLE settlement_transfers ADD CONSTRAINT settlement_transfers_kind_check
  CHECK (kind IN ('settlement', 'sweep', 'payout', 'block'));
COMMENT ON COLUMN settlement_transfers.kind IS
  'settlement: of a netting window; sweep: from a deposit address into its custody wallet; payout: of a withdrawal; block: a unit from a wallet to itself, so that there is a block';
ALTER TABLE settlement_adoptions DROP CONSTRAINT settlement_adoptions_kind_check;
ALTER TABLE settlement_adoptions ADD CONSTRAINT settlement_adoptions_kind_check
  CHECK (kind IN ('settlement', 'sweep', 'payout', 'block'));
COMMENT ON COLUMN settlement_adoptions.subject IS
  'By its metadata on chain: the batch, the account that it swept or had a block made for, or the withdrawal that it paid';
