-- The status history lists the cluster's elections. docs/operators/operators-page.md.

CREATE TABLE status_leaders (
  seen_at timestamptz NOT NULL,
  term bigint NOT NULL,
  leader integer NOT NULL,
  PRIMARY KEY (seen_at, term)
);
COMMENT ON TABLE status_leaders IS 'The leadership terms that gateways saw in 91 days, and the one before them';
COMMENT ON COLUMN status_leaders.seen_at IS 'When the first gateway learnt of the term';
COMMENT ON COLUMN status_leaders.term IS 'Raft term; a restore of the nodes can repeat one';
COMMENT ON COLUMN status_leaders.leader IS 'Member id';

CREATE FUNCTION record_leader(new_term bigint, new_leader integer, reported_at timestamptz) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
DECLARE
  -- A gateway with a wrong clock must not put a term ahead of later ones.
  seen CONSTANT timestamptz := least(reported_at, now());
  known timestamptz;
BEGIN
  PERFORM require_status_writer();
  PERFORM pg_advisory_xact_lock(hashtext('status_leaders'));
  -- Every gateway reports every term, and the current one again when it starts. Only a term that had been replaced
  -- long before the report is a new one with an old number. The minute allows for slow gateways and for their clocks.
  SELECT min(seen_at) INTO known FROM status_leaders
  WHERE term = new_term AND leader = new_leader AND seen_at >= coalesce(
    (SELECT max(seen_at) FROM status_leaders WHERE seen_at < seen - interval '1 minute'), '-infinity');
  IF known IS NULL THEN
    INSERT INTO status_leaders VALUES (seen, new_term, new_leader) ON CONFLICT DO NOTHING;
  ELSIF seen < known THEN
    UPDATE status_leaders SET seen_at = seen WHERE seen_at = known AND term = new_term;
  END IF;
  DELETE FROM status_leaders
  WHERE seen_at < (SELECT max(seen_at) FROM status_leaders WHERE seen_at < now() - interval '91 days');
END $$;
