-- What the operators' page asks PostgreSQL. Each statement uses an index, and has a limit.
-- Its heading has its name, and says whether it is personal (for support and treasury) and needs the schema people.
-- Lists of an account have the newest row first, and go on below :before.
-- A paged one runs under PagingPlannerSettings.
-- "= ANY (ARRAY[:account])" with the account in ORDER BY keeps the planner from filtering the primary key instead.

-- by-number
SELECT account_id AS account, 'order' AS what, order_id AS id FROM orders WHERE order_id = :number
UNION SELECT unnest(ARRAY[maker_account, taker_account]), 'trade', trade_id FROM trades WHERE trade_id = :number
UNION SELECT account_id, 'withdrawal', withdrawal_id FROM withdrawals WHERE withdrawal_id = :number
UNION SELECT account_id, 'key', api_key_id FROM api_keys WHERE api_key_id = :number
ORDER BY 2, 1;

-- by-reference
(SELECT account_id AS account, 'deposit address' AS what, NULL::bigint AS id FROM deposit_addresses
  WHERE lower(address) = lower(:text))
UNION (SELECT account_id, 'deposit address', NULL FROM network_addresses WHERE lower(address) = lower(:text))
UNION (SELECT account_id, 'withdrawal address', max(withdrawal_id) FROM (
  SELECT * FROM withdrawals WHERE lower(left(address, 42)) = lower(left(:address, 42)) LIMIT 10000) paid
  GROUP BY 1)
UNION (SELECT account_id, 'deposit reference', NULL FROM accounts WHERE account_id = :quoted)
UNION (SELECT account_id, 'deposit', NULL FROM deposits
  WHERE deposit_id = ANY (ARRAY(SELECT decode(unnest(:ids::text[]), 'hex'))))
UNION (SELECT account_id, 'deposit', NULL FROM deposits
  WHERE reference IS NOT NULL AND comparable_reference(reference) = comparable_reference(:text) LIMIT 51)
UNION (SELECT to_account, 'correction', NULL FROM movements
  WHERE reference IS NOT NULL AND comparable_reference(reference) = comparable_reference(:text) AND kind = 4 LIMIT 51)
UNION (SELECT account_id, 'withdrawal', withdrawal_id FROM withdrawals
  WHERE reference IS NOT NULL AND comparable_reference(reference) = comparable_reference(:text) LIMIT 51)
UNION (SELECT account_id, 'deposit', NULL FROM chain_deposits WHERE tx_id = :hash)
UNION (SELECT account_id, 'deposit', NULL FROM network_deposits WHERE transaction_id IN (:hash, '0x' || :hash))
UNION (SELECT account_id, 'withdrawal', withdrawal_id FROM withdrawals
  WHERE transaction_id = ANY (ARRAY(SELECT decode(unnest(:ids::text[]), 'hex'))))
UNION (SELECT account_id, 'withdrawal', withdrawal_id FROM settlement_transfers JOIN withdrawals USING (withdrawal_id)
  WHERE tx_id = :hash)
UNION (SELECT account_id, 'withdrawal', withdrawal_id FROM network_payouts JOIN withdrawals USING (withdrawal_id)
  WHERE transaction_ids && ARRAY[:hash::text, '0x' || :hash])
ORDER BY 2, 1 LIMIT 51;

-- by-name personal
SELECT account_id AS account, 'name' AS what FROM desk.names WHERE words @@ :words::tsquery LIMIT 51;

-- by-email personal people
(SELECT account, 'e-mail' AS what, email FROM people.person WHERE email_key = :email)
UNION ALL (SELECT account, 'e-mail', email FROM people.person
  WHERE people.email_words(email_key) @@ :words::tsquery AND email_key <> :email LIMIT 51);

-- newest personal people
SELECT account, 'sign-up' AS what, email FROM people.person ORDER BY person_id DESC LIMIT 51;

-- names personal
SELECT account_id AS account, name FROM desk.names WHERE account_id = ANY (:accounts::bigint[]);

-- emails personal people
SELECT account, email FROM people.person WHERE account = ANY (:accounts::bigint[]);

-- orders paged
-- Only the head of each group of orders is indexed by account. Its members follow it within 32767 ids.
WITH heads AS (
  SELECT order_id FROM order_heads WHERE account_id = ANY (ARRAY[:account]) AND is_head AND order_id < :before
  ORDER BY account_id DESC, order_id DESC LIMIT 51),
groups AS (
  SELECT * FROM order_heads WHERE account_id = ANY (ARRAY[:account]) AND member_ids IS NOT NULL
    AND order_id >= (SELECT min(order_id) FROM heads) - 32767 AND order_id < :before
  ORDER BY account_id, order_id),
page AS (
  SELECT order_id FROM heads
  UNION ALL SELECT m.order_id FROM groups g, orders_of_group(g.order_id, g.last_sequence, g.member_ids, g.member_ends) m
  WHERE m.order_id > g.order_id AND m.order_id < :before
  ORDER BY order_id DESC LIMIT 51)
SELECT order_id AS id, created_at AS time, symbol, side, order_type AS type, stop_price,
  CASE WHEN order_type LIKE '%limit' THEN price END AS price,
  quantity, filled_quantity AS filled, average_price, status, cancel_reason, client_order_id
FROM orders_decimal WHERE order_id = ANY (ARRAY(SELECT order_id FROM page)) ORDER BY order_id DESC;

-- fills paged
-- NamedQueries puts in the ids of the account's last trades as maker and as taker, and the partitions that hold them.
SELECT trade_id AS id, traded_at AS time, symbol, CASE taker_side WHEN 'buy' THEN 'sell' ELSE 'buy' END AS side,
  price, quantity, notional, maker_fee AS fee, 'maker' AS role, maker_order_id AS order_id
FROM trades_decimal WHERE trade_id = ANY (ARRAY$made)$window
UNION ALL SELECT trade_id, traded_at, symbol, taker_side, price, quantity, notional, taker_fee, 'taker', taker_order_id
FROM trades_decimal WHERE trade_id = ANY (ARRAY$taken)$window
ORDER BY id DESC LIMIT 51;

-- archived
SELECT min(from_time) AS since, max(to_time) AS until FROM archive_periods
WHERE state IN ('archived', 'restoring') AND to_time > (SELECT created_at FROM accounts WHERE account_id = :account)
HAVING count(*) > 0;

-- deposits paged
SELECT d.sequence AS id, credited_at AS time, a.name AS asset, decimal8(d.amount) AS amount, n.network,
  coalesce(n.transaction_id, d.reference, encode(d.deposit_id, 'hex')) AS transaction, d.label
FROM deposits d JOIN assets a USING (asset_id) LEFT JOIN network_deposits n USING (deposit_id)
WHERE d.account_id = :account AND d.sequence < :before ORDER BY d.sequence DESC LIMIT 51;

-- arriving paged
(SELECT seen_at AS time, asset, decimal8(amount) AS amount, transaction_id AS transaction, state, reason
  FROM network_deposits WHERE account_id = :account AND state <> 'credited' ORDER BY seen_at DESC LIMIT 50)
UNION ALL (SELECT seen_at, 'DEC', decimal8(amount), tx_id, state, reason
  FROM chain_deposits WHERE account_id = :account AND state <> 'credited' ORDER BY seen_at DESC LIMIT 50)
ORDER BY 1 DESC LIMIT 50;

-- withdrawals paged
SELECT withdrawal_id AS id, requested_at AS time, asset, amount, fee, address, beneficiary, state, reason,
  coalesce(reference, CASE WHEN address LIKE '0x%' THEN '0x' ELSE '' END || transaction_id) AS transaction
FROM withdrawals_decimal WHERE account_id = ANY (ARRAY[:account]) AND withdrawal_id < :before
ORDER BY account_id DESC, withdrawal_id DESC LIMIT 51;

-- addresses
SELECT 'DeCoin' AS network, address FROM deposit_addresses WHERE account_id = :account
UNION ALL SELECT network, address FROM network_scans JOIN network_addresses USING (network) WHERE account_id = :account
LIMIT 50;

-- changes personal paged
SELECT u.sequence AS id, occurred_at AS time, event, details ->> 'status' AS status, a.name AS asset,
  decimal8((details ->> 'amount')::bigint) AS amount, details ->> 'reason' AS reason
FROM admin_audit u LEFT JOIN assets a ON a.asset_id = (details ->> 'assetId')::integer
WHERE account_id = :account AND u.sequence < :before AND event ~ '^(Account|Balance|Kill|SubAccount)'
ORDER BY u.sequence DESC NULLS LAST LIMIT 51;

-- person personal people
SELECT email, created_at AS since, totp_secret IS NOT NULL AS app,
  (SELECT count(*) FROM people.passkey k WHERE k.person_id = p.person_id) AS passkeys
FROM people.person p WHERE account = :account;

-- sessions personal people
SELECT key_id AS id, k.account, is_session, label, k.created_at AS since, expires_at AS expires
FROM people.market_key k JOIN people.person p USING (person_id)
WHERE p.account = :account AND ended_at IS NULL AND coalesce(expires_at > now(), true)
ORDER BY k.created_at DESC LIMIT 200;

-- address-book personal people
SELECT label, asset, address, beneficiary, good_from FROM people.withdrawal_address JOIN people.person USING (person_id)
WHERE account = :account ORDER BY address_id DESC LIMIT 200;

-- sign-up-check personal people
SELECT 'customer' AS what, email AS which, state, decided_by AS by, decided_at AS time, reason
FROM people.customer_check JOIN people.person USING (person_id) WHERE account = :account;

-- money-checks personal paged
(SELECT 'withdrawal' AS what, withdrawal_id::text AS which, c.state, decided_by AS by, decided_at AS time, c.reason
  FROM (SELECT withdrawal_id FROM withdrawals WHERE account_id = ANY (ARRAY[:account])
    ORDER BY account_id DESC, withdrawal_id DESC LIMIT 1000) latest
  CROSS JOIN LATERAL (SELECT state, decided_by, decided_at, reason FROM withdrawal_checks
    WHERE withdrawal_id = latest.withdrawal_id LIMIT 1) c
  ORDER BY withdrawal_id DESC LIMIT 50)
UNION ALL (SELECT 'deposit', encode(deposit_id, 'hex'), decision, decided_by, seen_at, reason
  FROM (SELECT * FROM network_deposits WHERE account_id = :account ORDER BY seen_at DESC LIMIT 1000) latest
  WHERE decision IS NOT NULL ORDER BY seen_at DESC LIMIT 50)
ORDER BY time DESC;

-- requests personal people
SELECT request_id AS id, account, kind, email, reason, asked_by, approved_by, effective_at AS effective, result,
  CASE WHEN kind = 'close' AND ended_at IS NULL THEN (
    SELECT min(account_id) FROM accounts WHERE (account_id = account OR master_account = account) AND status = 2) END AS blocked
FROM people.support_request WHERE account = :account ORDER BY request_id DESC LIMIT 50;

-- open-requests personal people
SELECT request_id AS id, account, kind, email, reason, asked_by, approved_by, effective_at AS effective, result,
  CASE WHEN kind = 'close' AND ended_at IS NULL THEN (
    SELECT min(account_id) FROM accounts WHERE (account_id = account OR master_account = account) AND status = 2) END AS blocked
FROM people.support_request WHERE ended_at IS NULL ORDER BY approved_by IS NULL DESC, request_id LIMIT 100;

-- closed-funds
SELECT account_id AS account, asset, decimal8(amount) AS amount FROM closed_account_funds ORDER BY 1, 2 LIMIT 100;

-- name personal
SELECT name FROM desk.names WHERE account_id = :account;

-- notes personal
SELECT note_id AS id, written_at AS time, author, text FROM desk.notes
WHERE account_id = :account AND note_id < :before ORDER BY note_id DESC LIMIT 51;

-- add-note personal
INSERT INTO desk.notes (account_id, author, text) VALUES (:account, :author, :text) RETURNING note_id AS id;

-- set-name personal
INSERT INTO desk.names VALUES (:account, :text, array_to_tsvector(string_to_array(:words, ' ')))
ON CONFLICT (account_id) DO UPDATE SET name = excluded.name, words = excluded.words RETURNING name;

-- deposit-instructions
SELECT name AS asset, text, author, changed_at AS time FROM deposit_instructions JOIN assets USING (asset_id)
ORDER BY name LIMIT 1000;

-- last-day
SELECT date_bin('5 minutes', minute, timestamptz 'epoch') AS time,
  round(sum(commands) / 60.0 / count(*), 3) AS orders, latency_ms(sum_latencies(latencies), 0.5) AS median,
  latency_ms(sum_latencies(latencies), 0.99) AS slowest, max(ledger_lag_ms) AS lag, max(disk_percent) AS disk
FROM status_minutes, LATERAL (SELECT coalesce(sum(value::bigint), 0) AS commands FROM jsonb_each(latencies)) counted
WHERE minute > now() - interval '1 day' AND gateways <> '{}' GROUP BY 1 ORDER BY 1;
