-- What the current role could not carry over to the compact layout. The function layout_obstacles() lists the same
-- objects during the switch, but older databases lack it. This query reads only PostgreSQL's own catalog.
WITH layout (name, columns) AS (VALUES
  ('orders', '{order_id, account_id, instrument_id, price, quantity, filled_quantity, filled_notional, fee,
    accepted_sequence, last_sequence, created_at, updated_at, actor, maker_rate, taker_rate, flags, side, order_type,
    time_in_force, self_trade_prevention, status, cancel_reason, request_id, client_order_id, stop_price,
    display_quantity, quote_amount, trailing_offset, linked_order_id, expire_time, triggered_at, reduced_quantity,
    trailing_rate, list_id, list_type, list_size, client_list_id, awaits_book}'::name[]),
  ('ledger_entries', '{sequence, account_id, amount, booked_at, asset_id, entry, kind}'),
  ('order_status_changes', '{account_id, sequence, order_id, changed_at, status}')),
-- After the switch these names are views, and nothing is found.
replaced AS MATERIALIZED (
  SELECT c.oid, c.relname, layout.columns
  FROM layout JOIN pg_class c ON c.relname = layout.name JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname = current_schema() AND c.relkind IN ('r', 'p')),
tables AS MATERIALIZED (
  SELECT oid, relnamespace, relname, reltype, relispartition, relrowsecurity FROM pg_class WHERE oid = ANY (ARRAY(
    SELECT oid FROM replaced UNION ALL SELECT inhrelid FROM replaced JOIN pg_inherits ON inhparent = oid))),
-- A normal dependency marks a user of the table. The table's own constraints and defaults have an automatic one too.
users AS MATERIALIZED (
  SELECT d.classid, d.objid, t.oid, t.relname, t.relispartition OR d.refobjsubid < 0 AS needs_table,
    r.rulename, r.ev_class, r.ev_action::text LIKE '%TABLESAMPLECLAUSE%' AS samples,
    coalesce(v.relkind = 'v', false) AS is_view, v.relpersistence
  FROM tables t JOIN pg_depend d ON d.refclassid = 'pg_class'::regclass AND d.refobjid = t.oid AND d.deptype = 'n'
  LEFT JOIN pg_rewrite r ON d.classid = 'pg_rewrite'::regclass AND r.oid = d.objid
  LEFT JOIN pg_class v ON v.oid = r.ev_class AND r.rulename = '_RETURN'
  WHERE NOT EXISTS (
    SELECT FROM pg_depend own
    WHERE (own.classid, own.objid, own.refclassid, own.refobjid) = (d.classid, d.objid, d.refclassid, d.refobjid)
      AND own.deptype IN ('a', 'i')))
SELECT format('%s depends on %s',
  CASE WHEN rulename = '_RETURN' THEN pg_describe_object('pg_class'::regclass, ev_class, 0)
    ELSE pg_describe_object(classid, objid, 0) END,
  oid::regclass)
FROM users
WHERE needs_table OR NOT is_view OR relpersistence = 't'
  OR CASE WHEN samples THEN pg_get_viewdef(ev_class) ~ ('\m' || relname || '( \S+)? TABLESAMPLE ') END
UNION
SELECT format('%s uses the row type of %s', pg_describe_object(d.classid, d.objid, d.objsubid), t.oid::regclass)
FROM tables t JOIN pg_type y ON y.oid = t.reltype
JOIN pg_depend d ON d.refclassid = 'pg_type'::regclass AND d.refobjid IN (y.oid, y.typarray) AND d.deptype = 'n'
UNION
SELECT pg_describe_object('pg_trigger'::regclass, g.oid, 0) FROM tables t JOIN pg_trigger g ON g.tgrelid = t.oid
WHERE NOT g.tgisinternal AND g.tgparentid = 0 AND g.tgfoid <> to_regproc('refuse_change')
UNION
SELECT pg_describe_object('pg_rewrite'::regclass, r.oid, 0) FROM tables t JOIN pg_rewrite r ON r.ev_class = t.oid
UNION
SELECT pg_describe_object('pg_policy'::regclass, p.oid, 0) FROM tables t JOIN pg_policy p ON p.polrelid = t.oid
UNION
SELECT pg_describe_object('pg_constraint'::regclass, c.oid, 0) FROM tables t JOIN pg_constraint c ON c.conrelid = t.oid
WHERE c.contype = 'f' AND c.conparentid = 0
UNION
SELECT format('row-level security on table %s', oid::regclass) FROM tables WHERE relrowsecurity
UNION
SELECT format('publication %I', p.pubname)
FROM pg_publication_tables p JOIN pg_namespace n ON n.nspname = p.schemaname
WHERE (n.oid, p.tablename) IN (SELECT relnamespace, relname FROM tables)
UNION
SELECT pg_describe_object('pg_class'::regclass, a.attrelid, a.attnum)
FROM replaced t JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum > 0 AND NOT a.attisdropped
WHERE a.attname <> ALL (t.columns)
UNION
SELECT format('%s cannot be changed by role %I, which must be a member of %s and have USAGE and CREATE on schema %s',
  pg_describe_object('pg_class'::regclass, oid, 0), current_user, relowner::regrole, relnamespace::regnamespace)
FROM pg_class
WHERE oid = ANY (ARRAY(SELECT oid FROM replaced UNION ALL SELECT ev_class FROM users WHERE is_view))
  AND NOT (pg_has_role(relowner, 'USAGE') AND has_schema_privilege(relnamespace, 'USAGE')
    AND has_schema_privilege(relnamespace, 'CREATE'))
ORDER BY 1
