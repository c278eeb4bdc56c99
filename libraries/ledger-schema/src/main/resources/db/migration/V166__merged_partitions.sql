-- Archiving leaves few rows in a partition, but every query without a time range still plans and locks the partition.
-- From encoding version 13 on, neighbouring archived partitions are therefore merged.

CREATE TABLE merged_partitions (
  table_name text        NOT NULL REFERENCES partition_plan,
  from_time  timestamptz NOT NULL,
  to_time    timestamptz NOT NULL,
  name       text        NOT NULL UNIQUE,
  PRIMARY KEY (table_name, from_time)
);
COMMENT ON TABLE merged_partitions IS
  'Archived partitions whose kept rows are now part of a larger partition. A restore creates them again';

-- An older build would not find the files of a merged period, and would report the period as restored without its rows.
CREATE FUNCTION refuse_older_archiver() RETURNS trigger LANGUAGE plpgsql
SET search_path = "${flyway:defaultSchema}", pg_temp AS $$
BEGIN
  IF EXISTS (SELECT FROM merged_partitions WHERE to_time > OLD.from_time AND to_time <= OLD.to_time) THEN
    RAISE EXCEPTION 'the partitions of this period are merged, and this build cannot restore them: upgrade it';
  END IF;
  RETURN NEW;
END $$;
COMMENT ON FUNCTION refuse_older_archiver IS 'Keeps a period archived while any of its partitions is merged';

CREATE TRIGGER refuse_older_archiver BEFORE UPDATE OF state ON archive_periods
  FOR EACH ROW WHEN (NEW.state <> 'archived') EXECUTE FUNCTION refuse_older_archiver();
