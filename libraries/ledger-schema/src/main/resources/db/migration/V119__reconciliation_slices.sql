-- Reconciliation and the proof of reserves work in slices: see docs/reconciliation.md.

CREATE TABLE reconciliation_progress (
  part             text    NOT NULL,
  complete_history boolean NOT NULL,
  state            jsonb   NOT NULL,
  PRIMARY KEY (part, complete_history)
);
COMMENT ON TABLE reconciliation_progress IS
  'The position and findings of each part of the scheduled runs. Delete a row to make that part start again';

CREATE TABLE network_totals (
  network      text    NOT NULL,
  asset        text    NOT NULL,
  block_height bigint  NOT NULL,
  at_addresses numeric NOT NULL,
  reserve      numeric NOT NULL,
  cost         numeric NOT NULL,
  deposited    numeric NOT NULL,
  unbooked     numeric NOT NULL,
  missing      numeric NOT NULL,
  withdrawn    numeric NOT NULL,
  PRIMARY KEY (network, asset, block_height)
);
COMMENT ON TABLE network_totals IS
  'Checkpoints: sums of network_flows and network_deposits up to a block, in their units. May be emptied at any time';
COMMENT ON COLUMN network_totals.unbooked IS 'Deposits that are marked as credited, but are not in the table deposits';
COMMENT ON COLUMN network_totals.withdrawn IS 'Completed withdrawals, in asset units, 10^-8';

COMMENT ON COLUMN reconciliation_addresses.block_height IS
  'The block of the balance. If it is above the scanned height, the next run queries the address again';

-- Earlier versions did not record this, so their addresses count as issued.
ALTER TABLE network_addresses ADD COLUMN is_issued boolean NOT NULL DEFAULT true;
COMMENT ON COLUMN network_addresses.is_issued IS 'False if the address was derived in advance and has not been requested';

-- These columns never change, so updates of balances remain heap-only. The predicate holds for every row, but limits the
-- index to queries that name an asset. Otherwise PostgreSQL 18 skip-scans it for ranges of accounts, and reads hundreds
-- of pages where the primary key needs one.
SELECT add_index('balances_asset', 'balances', '(asset_id, account_id) WHERE asset_id IS NOT NULL');
SELECT add_index('deposits_by_event', 'deposits', '(sequence)');
SELECT add_index('withdrawals_completed', 'withdrawals', $$(encode(transaction_id, 'hex')) WHERE state = 2$$);
SELECT add_index('settlement_transfers_sent', 'settlement_transfers',
  $$(sender_wallet, chain, transfer_id) WHERE state = 'confirmed'$$);
SELECT add_index('settlement_transfers_received', 'settlement_transfers',
  $$(recipient_wallet, chain, transfer_id) WHERE state = 'confirmed'$$);
SELECT add_index('settlement_external_flows_wallet', 'settlement_external_flows', '(wallet_id)');
SELECT add_index('network_deposits_swept', 'network_deposits', '(network, swept_height)');
SELECT add_index('network_coins_account', 'network_coins', '(network, account_id) WHERE spent_height IS NULL');
SELECT add_index('network_coins_created', 'network_coins', '(network, block_height)');
SELECT add_index('network_coins_spent', 'network_coins', '(network, spent_height) WHERE spent_height IS NOT NULL');
