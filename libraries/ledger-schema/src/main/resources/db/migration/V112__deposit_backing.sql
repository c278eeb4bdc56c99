-- What is needed to compare an address's credits with its balance. Earlier versions leave both columns null.

ALTER TABLE network_flows ADD COLUMN deposit_address text;
COMMENT ON COLUMN network_flows.deposit_address IS
  'In rows with a cost: the deposit address that sent the transaction, or got gas by it; none; unknown if no node has the transaction any more; NULL until it is looked up';
CREATE INDEX network_flows_address ON network_flows (network, deposit_address, block_height)
  WHERE deposit_address IS NOT NULL;
CREATE INDEX network_flows_unattributed ON network_flows (network, block_height)
  WHERE deposit_address IS NULL AND cost IS NOT NULL;

ALTER TABLE network_deposits ADD COLUMN seal bytea;
COMMENT ON COLUMN network_deposits.seal IS 'Proves to the ledger adapter that it read this deposit from a node itself';

CREATE FUNCTION held_reason(of_kind text, of_item text) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT 'held because ' || reason FROM held_items_open WHERE kind = of_kind AND item = of_item $$;
COMMENT ON FUNCTION held_reason IS 'What a customer is told about a deposit or withdrawal; null unless it is held';
