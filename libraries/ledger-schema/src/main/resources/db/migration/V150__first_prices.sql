-- Triggers and amendments overwrite these prices in orders, and a replay of the order's earlier reports needs them.

CREATE TABLE order_first_prices (
  order_id   bigint PRIMARY KEY,
  price      bigint NOT NULL,
  stop_price bigint NOT NULL
);
COMMENT ON TABLE order_first_prices IS 'The prices with which each order that has a trigger was accepted; append-only';
COMMENT ON COLUMN order_first_prices.price IS 'Quote units per base unit, 10^-8; stop_price likewise';
CREATE TRIGGER append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON order_first_prices
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_change();
