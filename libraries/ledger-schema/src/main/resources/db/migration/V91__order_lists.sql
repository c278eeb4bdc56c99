-- Orders that are placed together: pairs, and entries with their exits.

ALTER TABLE orders
  ADD COLUMN list_id        bigint,
  ADD COLUMN list_type      smallint,
  ADD COLUMN list_size      smallint,
  ADD COLUMN client_list_id text,
  ADD COLUMN awaits_book    boolean NOT NULL DEFAULT false;

COMMENT ON COLUMN orders.list_id IS 'The id of the first order of its list; the others follow without a gap. Null: none';
COMMENT ON COLUMN orders.list_type IS 'SBE ListType: 1 oco, 2 oto, 3 bracket; null without a list';
COMMENT ON COLUMN orders.list_size IS 'Orders in its list; null without a list';
COMMENT ON COLUMN orders.client_list_id IS 'The client''s name for its list; null: none';

CREATE OR REPLACE FUNCTION cancel_reason_name(code smallint) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT CASE code WHEN 1 THEN 'user' WHEN 2 THEN 'ioc_remainder' WHEN 3 THEN 'no_liquidity'
    WHEN 4 THEN 'protection_price' WHEN 5 THEN 'self_trade' WHEN 6 THEN 'operator' WHEN 7 THEN 'expired'
    WHEN 8 THEN 'disconnect' WHEN 9 THEN 'fill_or_kill' WHEN 10 THEN 'post_only' WHEN 11 THEN 'reduce_only'
    WHEN 12 THEN 'price_collar' WHEN 13 THEN 'oco' WHEN 14 THEN 'kill_switch' WHEN 15 THEN 'dead_man'
    WHEN 16 THEN 'mass_quote' WHEN 17 THEN 'mass_cancel' WHEN 18 THEN 'oto' ELSE code::text END $$;

COMMENT ON COLUMN orders.awaits_book IS 'It was placed to wait for its entry, and has not rested in the order book yet';

CREATE OR REPLACE VIEW orders_decimal AS
SELECT o.order_id, o.account_id, o.client_order_id, i.symbol, side_name(o.side) AS side,
  order_type_name(o.order_type) AS order_type, time_in_force_name(o.time_in_force) AS time_in_force,
  decimal8(o.price) AS price, decimal8(o.quantity) AS quantity, decimal8(o.filled_quantity) AS filled_quantity,
  decimal8(o.filled_notional) AS filled_notional,
  CASE WHEN o.filled_quantity > 0 THEN round(o.filled_notional::numeric / o.filled_quantity, 8) END AS average_price,
  decimal8(o.fee) AS fee, order_status_name(o.status) AS status, cancel_reason_name(o.cancel_reason) AS cancel_reason,
  o.accepted_sequence, o.last_sequence, o.created_at, o.updated_at,
  decimal8(o.stop_price) AS stop_price, decimal8(o.display_quantity) AS display_quantity,
  decimal8(o.quote_amount) AS quote_amount, decimal8(o.trailing_offset) AS trailing_offset, o.trailing_rate,
  o.linked_order_id, o.expire_time, o.triggered_at, decimal8(o.reduced_quantity) AS reduced_quantity,
  o.flags & 1 > 0 AS post_only, o.flags & 2 > 0 AS reduce_only, o.flags & 4 > 0 AS mass_quote,
  CASE WHEN o.status NOT IN (1, 2) THEN NULL
    WHEN o.order_type > 2 AND o.triggered_at IS NULL OR o.order_type <= 2 AND o.awaits_book THEN 'trigger'
    ELSE 'book' END AS waits_in
FROM orders o JOIN instruments i USING (instrument_id);
COMMENT ON COLUMN orders_decimal.waits_in IS 'Of an open order: book, or trigger while it waits for its stop price or entry';
