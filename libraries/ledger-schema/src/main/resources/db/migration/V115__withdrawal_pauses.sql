-- Reconciliation pauses the withdrawals of an asset that the exchange has too little of: see docs/reconciliation.md.

CREATE TABLE withdrawal_pauses (
  pause_id   bigint         GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  asset      text           NOT NULL,
  shortfall  numeric(78, 0) NOT NULL CHECK (shortfall > 0),
  paused_at  timestamptz    NOT NULL DEFAULT clock_timestamp(),
  covered_at timestamptz
);
COMMENT ON TABLE withdrawal_pauses IS 'Each has an item in held_items, and lasts until two operators release that';
COMMENT ON COLUMN withdrawal_pauses.shortfall IS 'Asset units, 10^-8. Resuming accepts this amount until covered_at';
COMMENT ON COLUMN withdrawal_pauses.covered_at IS 'When reconciliation first found the asset covered again';

CREATE VIEW withdrawal_pauses_open AS
SELECT * FROM withdrawal_pauses p WHERE NOT EXISTS
  (SELECT FROM held_items h WHERE h.kind = 'pause' AND h.item = p.pause_id::text AND h.state = 'released');
COMMENT ON VIEW withdrawal_pauses_open IS 'No new payment of these assets is signed';

CREATE TABLE reconciliation_addresses (
  network      text           NOT NULL,
  asset        text           NOT NULL,
  account_id   bigint         NOT NULL,
  units        numeric(78, 0) NOT NULL,
  block_height bigint         NOT NULL,
  PRIMARY KEY (network, asset, account_id)
);
COMMENT ON TABLE reconciliation_addresses IS
  'Balances of deposit addresses as a node last reported them. Quick runs use those that have not changed since';
