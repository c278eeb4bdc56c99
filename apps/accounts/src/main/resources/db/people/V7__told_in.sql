-- A backup does not know what owners have stopped since. docs/people.md.

CREATE OR REPLACE FUNCTION this_database() RETURNS text LANGUAGE sql STABLE AS $$
  SELECT concat_ws('/', system_identifier, left(pg_walfile_name(pg_current_wal_lsn()), 8), oid)
  FROM pg_control_system(), pg_database WHERE datname = current_database() $$;
COMMENT ON FUNCTION this_database IS 'Another one after every restore and failover';

ALTER TABLE support_request ADD COLUMN IF NOT EXISTS told_in text;
COMMENT ON COLUMN support_request.told_in IS 'The database in which its owner was told. In another one he is told again';
