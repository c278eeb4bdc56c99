-- A client may reuse one client order id for all its orders, so the index must also provide their order.

ALTER TABLE pending_indexes ADD COLUMN replaces text;
COMMENT ON COLUMN pending_indexes.replaces IS 'An index to drop once this one is valid';

SELECT add_index('orders_client_id', 'orders',
  '(account_id, client_order_id, order_id NULLS FIRST) WHERE client_order_id IS NOT NULL');

DO $$
BEGIN
  UPDATE pending_indexes SET replaces = 'orders_client_order_id' WHERE name = 'orders_client_id';
  IF NOT FOUND THEN
    DROP INDEX orders_client_order_id;
  END IF;
END $$;
