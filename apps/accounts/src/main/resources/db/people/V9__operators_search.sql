-- The operators' page finds people by the beginning of any word of their address. docs/operators-page.md.

CREATE OR REPLACE FUNCTION email_words(email_key text) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
  SELECT array_to_tsvector(array_remove(regexp_split_to_array($1, '[^a-z0-9]+'), '')) $$;
CREATE INDEX IF NOT EXISTS person_email_words ON person USING gin (people.email_words(email_key));
CREATE INDEX IF NOT EXISTS support_request_account ON support_request (account, request_id);

-- The schema desk is the ledger adapter's, which may not have made it yet.
CREATE OR REPLACE FUNCTION erase_notes() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF to_regclass('desk.notes') IS NOT NULL THEN
    DELETE FROM desk.notes WHERE account_id = OLD.account;
    DELETE FROM desk.names WHERE account_id = OLD.account;
  END IF;
  RETURN NULL;
END $$;
CREATE OR REPLACE TRIGGER erase_notes AFTER DELETE ON person FOR EACH ROW EXECUTE FUNCTION erase_notes();
