-- The statements of PagedLedger. Market n trades the asset An against USD, which is the last asset.
-- Each market has 50 makers from account 2000 on, and 50 takers from account 3000 on.

-- name: session
SET timezone = 'UTC';
SET synchronous_commit = off;
SET maintenance_work_mem = '512MB';

-- name: reference
INSERT INTO assets (asset_id, name, sequence, created_at)
SELECT n, CASE WHEN n > $markets THEN 'USD' ELSE 'A' || n END, 1, $start FROM generate_series(1, $markets + 1) n;
INSERT INTO instruments
SELECT n, 'A' || n || '/USD', n, $markets + 1, 1000000, 1000000, 100000000000, 50000, 1, 1, $start, $start
FROM generate_series(1, $markets) n;
INSERT INTO accounts
SELECT n, 1, 0, 0, 0, 1, $start, $start
FROM (SELECT unnest(ARRAY[1, $busy, $rare, $scattered]) UNION ALL SELECT generate_series(2000, 3999)) a (n);
INSERT INTO admin_audit
VALUES (1, $start, 'EncodingVersionChanged', NULL, 0, gen_random_uuid(), '{"encodingVersion": 13}');
INSERT INTO deposits
SELECT sha256(int8send(account * 1000000 + asset)), account, asset, 100000000000000,
  1 + row_number() OVER (ORDER BY account, asset), 0, $start, gen_random_uuid()
FROM (
  SELECT account_id, $markets + 1 FROM accounts WHERE account_id >= $busy
  UNION SELECT $busy, instrument_id FROM instruments
  UNION SELECT base + (instrument_id * 5 + n) % 1000, instrument_id
  FROM instruments, generate_series(0, 49) n, unnest(ARRAY[2000, 3000]) base) holdings (account, asset);
INSERT INTO journal_position VALUES ('ledger', 0, 0, 0, 0, 0, 0);

-- name: trades
-- Squaring makes the first markets the busiest, as on a real exchange. The two small accounts only buy.
SELECT i + 1, 10000000 + 4 * i, market, i + 1, 10000000000, 1000000, 100000000, 2 * i + 1, 2 * i + 2,
  CASE WHEN share < 30 THEN $busy ELSE 2000 + (market * 5 + hash / 100 % 50) % 1000 END,
  coalesce(small, CASE WHEN share >= 85 THEN $busy ELSE 3000 + (market * 5 + hash / 5000 % 50) % 1000 END),
  100000, 200000, $start + i / $perDay * interval '1 day' + i % $perDay * $step,
  CASE WHEN small IS NULL THEN 1 + hash / 250000 % 2 ELSE 1 END
FROM (
  SELECT i, hash, hash % 100 AS share, 1 + (hash >> 40) * (hash >> 40) * $markets / (1::bigint << 40) AS market,
    CASE WHEN i % ($total / 20) = 0 AND i < $total / 20 * 20 THEN $scattered
      WHEN i >= $total - 400 AND ($total - i) % 20 = 7 THEN $rare END AS small
  FROM (
    SELECT i, hashint8extended(i, 1) & ((1::bigint << 60) - 1) AS hash
    FROM (SELECT generate_series($first::bigint, $last)) numbers (i) OFFSET 0) hashes
  OFFSET 0) matches

-- name: day_of_trades
-- The makers' orders of a day's last five trades are half filled. They are cancelled early on the next day, if any.
WITH traded AS (INSERT INTO trades $trades RETURNING *)
INSERT INTO order_rows (order_id, account_id, instrument_id, price, quantity, filled_quantity, filled_notional, fee,
  accepted_sequence, last_sequence, created_at, updated_at, actor, maker_rate, taker_rate, flags, side, order_type,
  time_in_force, self_trade_prevention, status, cancel_reason, ended_sequence, request_id, awaits_book, is_head)
SELECT id, account, instrument_id, price, CASE WHEN is_overnight THEN 2 * quantity ELSE quantity END, quantity,
  notional, fee, accepted, CASE WHEN is_cancelled THEN sequence + 41 ELSE sequence END, traded_at,
  CASE WHEN is_cancelled THEN traded_at + 10 * $step ELSE traded_at END, 0, 1000, 2000, 0, side, 1, 1, 1,
  CASE WHEN is_cancelled THEN 4 WHEN is_overnight THEN 2 ELSE 3 END, CASE WHEN is_cancelled THEN 1 END,
  CASE WHEN is_cancelled THEN sequence + 41 END, lpad(to_hex(id), 32, '0')::uuid, false, true
FROM traded,
  LATERAL (VALUES (maker_order_id, maker_account, maker_fee, sequence - 2, 3 - taker_side, trade_id > $last - 4),
    (taker_order_id, taker_account, taker_fee, sequence - 1, taker_side, false))
    o (id, account, fee, accepted, side, is_overnight),
  LATERAL (SELECT is_overnight AND $last + 1 < $total) c (is_cancelled);

-- name: finish
INSERT INTO entry_rows (sequence, account_id, amount, booked_at, asset_id, entry, kind)
SELECT sequence, unnest(ARRAY[-1, account_id]), unnest(ARRAY[-amount, amount]), credited_at, asset_id,
  unnest(ARRAY[1, 2]), 3
FROM deposits;
-- A page of entries learns from these rows which assets an account has held. It does not read the amounts.
INSERT INTO balances SELECT account_id, asset_id, amount, 0, sequence FROM deposits;
UPDATE journal_position SET (sequence, journal_time) = (SELECT sequence, traded_at FROM trades WHERE trade_id = $total);
-- Archiving requires a clean reconciliation.
INSERT INTO reconciliation_runs (started_at, finished_at, complete_history, sequence, balances, differences, report)
SELECT now(), now(), true, sequence, 0, 0, '' FROM journal_position;
