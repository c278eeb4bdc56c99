-- The archive of old partitions, opening balances, and indexes that are built in the background.

-- Opening balances -------------------------------------------------------------------------------------------------

CREATE TABLE opening_position (
  only_row  boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  sequence  bigint  NOT NULL,
  opened_at timestamptz
);
COMMENT ON TABLE opening_position IS 'How far the opening balances reach. A restore does not move it back';
COMMENT ON COLUMN opening_position.sequence IS 'Rows up to this event may be archived; 0 if none ever were';
COMMENT ON COLUMN opening_position.opened_at IS 'The end of the newest period that the opening balances include';
INSERT INTO opening_position (sequence) VALUES (0);

CREATE TABLE opening_balances (
  account_id bigint  NOT NULL,
  asset_id   integer NOT NULL,
  amount     numeric NOT NULL,
  PRIMARY KEY (account_id, asset_id)
);
COMMENT ON TABLE opening_balances IS 'Sums of the ledger entries up to opening_position, counter accounts included';

CREATE TABLE opening_quantities (
  account_id    bigint  NOT NULL,
  instrument_id bigint  NOT NULL,
  quantity      numeric NOT NULL,
  PRIMARY KEY (account_id, instrument_id)
);
COMMENT ON TABLE opening_quantities IS 'Quantities bought less sold up to opening_position, counted as in positions';

CREATE OR REPLACE VIEW balance_differences AS
SELECT account_id, asset_id, coalesce(b.total, 0) AS balance, coalesce(e.total, 0) AS ledger
FROM (SELECT account_id, asset_id, available::numeric + held AS total FROM balances) b
FULL JOIN (
  SELECT account_id, asset_id, sum(amount) AS total FROM (
    SELECT account_id, asset_id, amount FROM opening_balances
    UNION ALL
    SELECT account_id, asset_id, sum(amount) FROM ledger_entries
    WHERE sequence > (SELECT sequence FROM opening_position) GROUP BY account_id, asset_id) parts
  WHERE account_id >= 0 GROUP BY account_id, asset_id) e USING (account_id, asset_id)
WHERE coalesce(b.total, 0) <> coalesce(e.total, 0);

CREATE OR REPLACE VIEW ledger_imbalances AS
SELECT sequence, asset_id, sum(amount) AS amount FROM ledger_entries
WHERE sequence > (SELECT sequence FROM opening_position) GROUP BY sequence, asset_id HAVING sum(amount) <> 0;

CREATE OR REPLACE VIEW position_differences AS
SELECT account_id, instrument_id, coalesce(p.quantity, 0) AS position, coalesce(t.quantity, 0) AS traded
FROM positions p FULL JOIN (
  SELECT account_id, instrument_id, sum(quantity) AS quantity FROM (
    SELECT account_id, instrument_id, quantity FROM opening_quantities
    UNION ALL
    SELECT leg.account_id, instrument_id, CASE taker_side WHEN leg.buys_if THEN quantity ELSE -quantity END
    FROM trades CROSS JOIN LATERAL (VALUES (maker_account, 2), (taker_account, 1)) AS leg (account_id, buys_if)
    WHERE sequence > (SELECT encoding_2_sequence()) AND sequence > (SELECT sequence FROM opening_position)) legs
  GROUP BY account_id, instrument_id) t USING (account_id, instrument_id)
WHERE coalesce(p.quantity, 0) <> coalesce(t.quantity, 0);

-- The archive ------------------------------------------------------------------------------------------------------

CREATE TABLE archive_periods (
  period_id     integer     GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  from_time     timestamptz NOT NULL,
  to_time       timestamptz NOT NULL UNIQUE,
  folder        text        NOT NULL UNIQUE,
  state         text        NOT NULL CHECK (state IN ('exporting', 'exported', 'archived', 'restoring', 'restored')),
  last_sequence bigint      NOT NULL,
  last_order_id bigint      NOT NULL,
  last_trade_id bigint      NOT NULL
);
COMMENT ON TABLE archive_periods IS 'Consecutive periods whose partitions are written to files';
COMMENT ON COLUMN archive_periods.folder IS 'The name of its folder in HISTORY_ARCHIVE_DIR';
COMMENT ON COLUMN archive_periods.state IS 'Rows are missing from the database while it is archived or restoring';
COMMENT ON COLUMN archive_periods.last_sequence IS 'The highest before to_time; last_order_id and last_trade_id likewise';

CREATE TABLE archive_files (
  period_id      integer  NOT NULL REFERENCES archive_periods,
  partition_name text     NOT NULL,
  number         integer  NOT NULL,
  after_key      text,
  last_key       text,
  column_names   text     NOT NULL,
  row_count      bigint   NOT NULL,
  bytes          bigint   NOT NULL,
  sha256         text     NOT NULL,
  in_database    boolean  NOT NULL DEFAULT true,
  PRIMARY KEY (partition_name, number)
);
COMMENT ON TABLE archive_files IS 'The files of the archive. Each holds a range of one partition''s primary key';
COMMENT ON COLUMN archive_files.after_key IS 'Exclusive lower bound; null for the first file of a partition';
COMMENT ON COLUMN archive_files.last_key IS 'Inclusive upper bound; null for the last file of a partition';

CREATE TABLE archive_sums (
  table_name text    NOT NULL,
  account_id bigint  NOT NULL,
  item_id    bigint  NOT NULL,
  amount     numeric NOT NULL
);
COMMENT ON TABLE archive_sums IS 'Sums of each file of the period being exported, until the opening balances take them';
COMMENT ON COLUMN archive_sums.item_id IS 'An asset for ledger_entries, an instrument for trades';

COMMENT ON TABLE partitions IS 'The partitions of each table. Remove old rows with: exchange history archive';

-- Indexes ----------------------------------------------------------------------------------------------------------

CREATE TABLE pending_indexes (
  name       text PRIMARY KEY,
  table_name text NOT NULL,
  definition text NOT NULL
);
COMMENT ON TABLE pending_indexes IS 'Indexes that the active ledger adapter has yet to build in the background';

CREATE FUNCTION add_index(name text, table_name text, definition text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM journal_position) THEN
    INSERT INTO pending_indexes VALUES (name, table_name, definition);
  ELSE
    EXECUTE format('CREATE INDEX %I ON %I %s', name, table_name, definition);
  END IF;
END $$;
COMMENT ON FUNCTION add_index IS 'Creates an index at once in a new database, and in the background in one that is in use';

-- Ids are never null. NULLS FIRST gives an index a sort order that no other has, so a query can select it by ORDER BY.
-- The planner would otherwise assume that accounts and markets are independent, and filter an account's whole history.
SELECT add_index('orders_closed', 'orders', '(account_id, status, instrument_id, order_id NULLS FIRST) WHERE status > 2');
SELECT add_index('trades_maker_market', 'trades', '(maker_account, instrument_id, trade_id NULLS FIRST)');
SELECT add_index('trades_taker_market', 'trades', '(taker_account, instrument_id, trade_id NULLS FIRST)');
SELECT add_index('withdrawals_account_state', 'withdrawals', '(account_id, state, asset_id, withdrawal_id NULLS FIRST)');
SELECT add_index('withdrawals_account_ended', 'withdrawals', '(account_id, ended_sequence) WHERE ended_sequence IS NOT NULL');

-- These hold only the rare rows that the operators' page lists for a customer.
SELECT add_index('admin_audit_changes', 'admin_audit',
  $$(account_id, sequence NULLS FIRST) WHERE event ~ '^(Account|Balance|Kill|SubAccount)'$$);
SELECT add_index('chain_deposits_uncredited', 'chain_deposits', $$(account_id, seen_at) WHERE state <> 'credited'$$);
SELECT add_index('network_deposits_uncredited', 'network_deposits', $$(account_id, seen_at) WHERE state <> 'credited'$$);
