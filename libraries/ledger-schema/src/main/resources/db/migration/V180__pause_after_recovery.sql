-- A recovery pauses all assets by a held item, which two operators release. See docs/operators/backup.md.

-- The writer updates this row at the start of each batch, so it cannot deadlock with the locks below.
SELECT FROM journal_position FOR UPDATE;

INSERT INTO held_items (kind, item, reason, detail, held_at)
SELECT 'pause', 'since ' || utc_text(changed_at), 'all withdrawals are paused', 'all withdrawals are paused, because '
  || CASE cause WHEN 'restore' THEN 'the nodes were restored' ELSE 'lost changes are not repaired' END, changed_at
FROM payment_hold;

ALTER TABLE replaced_databases ADD COLUMN is_accepted boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN replaced_databases.is_accepted IS 'An operator of version 0.6.0 has accepted the changes that are still lost';
COMMENT ON COLUMN replaced_databases.reported_at IS
  'A later release of a pause of all assets accepts the changes that are still lost';
UPDATE replaced_databases SET is_accepted = true
WHERE EXISTS (SELECT FROM payment_holds WHERE author IS NOT NULL AND changed_at > reported_at);

-- During a rolling upgrade, a ledger adapter of 0.6.0 still reads this view and its column "cause".
CREATE OR REPLACE VIEW payment_hold AS
SELECT 'restore'::text AS cause, held_at AS changed_at FROM held_items WHERE kind = 'pause' AND asset IS NULL AND state = 'held';
COMMENT ON VIEW payment_hold IS 'The pauses of all assets that are in force';

DROP TABLE payment_holds;

CREATE OR REPLACE FUNCTION cancel_reason_name(code smallint) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT CASE code WHEN 1 THEN 'user' WHEN 2 THEN 'ioc_remainder' WHEN 3 THEN 'no_liquidity'
    WHEN 4 THEN 'protection_price' WHEN 5 THEN 'self_trade' WHEN 6 THEN 'operator' WHEN 7 THEN 'expired'
    WHEN 8 THEN 'disconnect' WHEN 9 THEN 'fill_or_kill' WHEN 10 THEN 'post_only' WHEN 11 THEN 'reduce_only'
    WHEN 12 THEN 'price_collar' WHEN 13 THEN 'oco' WHEN 14 THEN 'kill_switch' WHEN 15 THEN 'dead_man'
    WHEN 16 THEN 'mass_quote' WHEN 17 THEN 'mass_cancel' WHEN 18 THEN 'oto' WHEN 19 THEN 'maker_protection'
    WHEN 20 THEN 'delisted' WHEN 21 THEN 'market_changed' WHEN 22 THEN 'recovery' ELSE code::text END $$;
