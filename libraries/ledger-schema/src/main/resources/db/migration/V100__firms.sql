-- Sub-accounts and transfers between them, fees by volume and by market, rebates, and market-maker protection.

CREATE OR REPLACE FUNCTION cancel_reason_name(code smallint) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT CASE code WHEN 1 THEN 'user' WHEN 2 THEN 'ioc_remainder' WHEN 3 THEN 'no_liquidity'
    WHEN 4 THEN 'protection_price' WHEN 5 THEN 'self_trade' WHEN 6 THEN 'operator' WHEN 7 THEN 'expired'
    WHEN 8 THEN 'disconnect' WHEN 9 THEN 'fill_or_kill' WHEN 10 THEN 'post_only' WHEN 11 THEN 'reduce_only'
    WHEN 12 THEN 'price_collar' WHEN 13 THEN 'oco' WHEN 14 THEN 'kill_switch' WHEN 15 THEN 'dead_man'
    WHEN 16 THEN 'mass_quote' WHEN 17 THEN 'mass_cancel' WHEN 18 THEN 'oto' WHEN 19 THEN 'maker_protection'
    ELSE code::text END $$;

CREATE OR REPLACE FUNCTION entry_kind_name(code smallint) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT CASE code WHEN 1 THEN 'trade' WHEN 2 THEN 'fee' WHEN 3 THEN 'deposit' WHEN 4 THEN 'adjustment'
    WHEN 5 THEN 'withdrawal' WHEN 6 THEN 'transfer' ELSE code::text END $$;
COMMENT ON COLUMN ledger_entries.kind IS '1 trade, 2 fee or rebate, 3 deposit, 4 adjustment, 5 withdrawal, 6 transfer';

-- Firms ------------------------------------------------------------------------------------------------------------

ALTER TABLE accounts
  ADD COLUMN master_account bigint,
  ADD COLUMN name           text,
  ADD COLUMN earned_tier    smallint,
  ADD COLUMN earned_volume  bigint;
COMMENT ON COLUMN accounts.master_account IS 'Of a sub-account: its firm, whose fee tier counts and whose block binds it';
COMMENT ON COLUMN accounts.name IS 'Of a sub-account; unique within its firm';
COMMENT ON COLUMN accounts.earned_tier IS 'The fee tier that the firm has earned by its volume; null: none';
COMMENT ON COLUMN accounts.earned_volume IS 'Units of the volume asset, 10^-8: its 30-day volume when earned_tier last changed';
CREATE INDEX accounts_master ON accounts (master_account) WHERE master_account IS NOT NULL;

CREATE TABLE transfers (
  transfer_id    bigint      PRIMARY KEY,
  master_account bigint      NOT NULL,
  from_account   bigint      NOT NULL,
  to_account     bigint      NOT NULL,
  amount         bigint      NOT NULL,
  actor          bigint      NOT NULL,
  transferred_at timestamptz NOT NULL,
  asset_id       integer     NOT NULL,
  request_id     uuid        NOT NULL
);
COMMENT ON TABLE transfers IS 'Funds moved between two accounts of one firm, append-only';
COMMENT ON COLUMN transfers.transfer_id IS 'Journal sequence of the debit; both ledger entries have it as their sequence';
COMMENT ON COLUMN transfers.amount IS 'Asset units, 10^-8';
CREATE INDEX transfers_master ON transfers (master_account, transfer_id);
CREATE INDEX transfers_from ON transfers (from_account, transfer_id);
CREATE INDEX transfers_to ON transfers (to_account, transfer_id);
CREATE TRIGGER append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON transfers
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_change();

CREATE VIEW transfers_decimal AS
SELECT t.transfer_id, t.master_account, t.from_account, t.to_account, a.name AS asset, decimal8(t.amount) AS amount,
  t.transferred_at
FROM transfers t JOIN assets a USING (asset_id);

CREATE TABLE maker_protections (
  account_id    bigint      NOT NULL,
  instrument_id bigint      NOT NULL,
  quantity      bigint      NOT NULL,
  window_ns     bigint      NOT NULL,
  freeze_ns     bigint      NOT NULL,
  frozen_until  timestamptz,
  sequence      bigint      NOT NULL,
  updated_at    timestamptz NOT NULL,
  PRIMARY KEY (account_id, instrument_id)
);
COMMENT ON TABLE maker_protections IS 'An account''s quotes are cancelled once they fill for quantity within window_ns';
COMMENT ON COLUMN maker_protections.quantity IS 'Base units, 10^-8; 0: off';
COMMENT ON COLUMN maker_protections.freeze_ns IS 'How long new quotes are then refused; 0: until it is set again';
COMMENT ON COLUMN maker_protections.frozen_until IS 'End of the last freeze, may be infinity; null: not fired since it was set';

-- Fees -------------------------------------------------------------------------------------------------------------

ALTER TABLE fee_tiers
  ADD COLUMN min_volume   bigint NOT NULL DEFAULT 0,
  ADD COLUMN volume_asset integer;
COMMENT ON COLUMN fee_tiers.min_volume IS 'Units of volume_asset, 10^-8: the 30-day volume that earns the tier; 0: none does';
COMMENT ON COLUMN fee_tiers.maker_rate IS 'Parts per million of the notional; negative: a rebate';

CREATE TABLE market_fees (
  instrument_id bigint      NOT NULL,
  fee_tier      smallint    NOT NULL,
  maker_rate    integer     NOT NULL,
  taker_rate    integer     NOT NULL,
  enabled       boolean     NOT NULL,
  sequence      bigint      NOT NULL,
  updated_at    timestamptz NOT NULL,
  PRIMARY KEY (instrument_id, fee_tier)
);
COMMENT ON TABLE market_fees IS 'A market''s own rates, parts per million; they also hold for higher tiers without their own';
COMMENT ON COLUMN market_fees.enabled IS 'False: removed';

ALTER TABLE trades ADD COLUMN volume bigint;
COMMENT ON COLUMN trades.volume IS 'Units of the volume asset, 10^-8: what it adds to the volume of both firms; null: nothing';
COMMENT ON COLUMN trades.maker_fee IS 'Quote units, 10^-8; negative: a rebate, at most taker_fee';
COMMENT ON COLUMN orders.fee IS 'Quote units, 10^-8: charged so far, less rebates; may be negative';
