-- A triggered order can be open outside the order book: it waits for liquidity, or for the end of a halt.
COMMENT ON COLUMN orders.awaits_book IS 'It has not rested since it was placed as an exit, triggered, or taken out of the order book';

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
    WHEN o.order_type > 2 AND o.triggered_at IS NULL OR o.awaits_book THEN 'trigger'
    ELSE 'book' END AS waits_in
FROM orders o JOIN instruments i USING (instrument_id);
COMMENT ON COLUMN orders_decimal.waits_in IS
  'Of an open order: book, or trigger while it waits outside the book for its stop price, its entry or liquidity';
