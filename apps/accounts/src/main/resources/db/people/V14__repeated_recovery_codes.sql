-- If a response with new recovery codes is lost, the same request gets the same codes for a few minutes.

ALTER TABLE recovery_code ADD COLUMN IF NOT EXISTS repeatable_until timestamptz;
COMMENT ON COLUMN recovery_code.repeatable_until IS 'Until then, the request that created the code can get it again';
