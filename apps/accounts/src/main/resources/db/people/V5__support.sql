-- What support does for people, and how an account is closed. docs/people.md.

CREATE TABLE support_request (
  request_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  person_id bigint REFERENCES person ON DELETE SET NULL,
  account bigint NOT NULL,
  kind text NOT NULL CHECK (kind IN ('second-factor', 'email', 'close')),
  email text,
  reason text NOT NULL DEFAULT '',
  asked_by text NOT NULL,
  asked_at timestamptz NOT NULL DEFAULT now(),
  approved_by text CHECK (approved_by <> asked_by OR approved_by = 'owner'),
  effective_at timestamptz,
  ended_at timestamptz,
  result text,
  stop_hash bytea UNIQUE
);
CREATE INDEX support_request_open ON support_request (request_id) WHERE ended_at IS NULL;
COMMENT ON TABLE support_request IS 'Kept under the account''s number when its owner is erased';
COMMENT ON COLUMN support_request.email IS 'The new address; null once the request has ended';
COMMENT ON COLUMN support_request.effective_at IS 'Null until it is approved and its owner was told';
COMMENT ON COLUMN support_request.stop_hash IS 'Of the token by which whoever reads the e-mail stops it';

ALTER TABLE link ADD COLUMN person_id bigint REFERENCES person;
COMMENT ON COLUMN link.person_id IS 'Whose address is replaced by this one when the link is used; null: nobody''s';

-- Erasing a person erases all that is theirs.
DO $$
DECLARE
  c record;
BEGIN
  FOR c IN SELECT conrelid::regclass AS owner, conname FROM pg_constraint
    WHERE confrelid = 'person'::regclass AND contype = 'f' AND conrelid <> 'support_request'::regclass
  LOOP
    EXECUTE format('ALTER TABLE %s DROP CONSTRAINT %I, ADD CONSTRAINT %I FOREIGN KEY (person_id) REFERENCES person'
      ' ON DELETE CASCADE', c.owner, c.conname, c.conname);
  END LOOP;
END $$;
