-- What happened to an account's orders, in the journal's order, for who was away: drop copies and order sessions over FIX.
-- Acceptances are in orders, fills in trades, other changes in order_amendments and order_reductions; the rest is here.

CREATE TABLE order_status_changes (
  account_id bigint      NOT NULL,
  sequence   bigint      NOT NULL,
  order_id   bigint      NOT NULL,
  changed_at timestamptz NOT NULL,
  status     smallint    NOT NULL
) PARTITION BY RANGE (changed_at);
COMMENT ON TABLE order_status_changes IS
  'When the trigger of an order fired, and when an order was cancelled or expired; append-only';
COMMENT ON COLUMN order_status_changes.sequence IS 'Journal sequence';
COMMENT ON COLUMN order_status_changes.status IS
  'SBE OrderStatus: 1 new, its trigger fired; 4 cancelled, 6 expired. The reason is in orders';

INSERT INTO partition_plan (table_name, time_column, key_columns, append_only) VALUES
  ('order_status_changes', 'changed_at', 'account_id, sequence', true);
CREATE TRIGGER append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON order_status_changes
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_change();

-- Orders that ended before: the latest state of each says when. Reads all orders once; trading does not wait for that.
SELECT ensure_partition(plan, month) FROM partition_plan plan, (
  SELECT generate_series(min(updated_at), max(updated_at) + interval '1 month', interval '1 month') AS month
  FROM orders WHERE status IN (4, 6)) months
WHERE plan.table_name = 'order_status_changes';
INSERT INTO order_status_changes
SELECT account_id, last_sequence, order_id, updated_at, status FROM orders WHERE status IN (4, 6);

CREATE INDEX order_amendments_account ON order_amendments (account_id, sequence);
CREATE INDEX order_reductions_account ON order_reductions (account_id, sequence);
