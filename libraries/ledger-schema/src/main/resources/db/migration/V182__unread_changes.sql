-- A restore whose lost changes cannot be read locks all customers out, once. docs/operators/backup.md.

CREATE TABLE recovery_marks (
  mark_id  bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  kind     text        NOT NULL CHECK (kind IN ('gap', 'assessed')),
  sequence bigint      NOT NULL,
  note     uuid
);
COMMENT ON TABLE recovery_marks IS
  'Each gap in the journal, and each time that a recovery has decided whether to lock the customers out';
COMMENT ON COLUMN recovery_marks.sequence IS 'The last sequence of a gap, or the end of the journal at the decision';
COMMENT ON COLUMN recovery_marks.note IS 'The note of "restore --save-ledger --incomplete" for which customers were locked out';

CREATE TABLE locked_logins (
  account_id bigint  PRIMARY KEY,
  is_new     boolean NOT NULL DEFAULT true
);
CREATE INDEX locked_logins_new ON locked_logins (account_id) WHERE is_new;
COMMENT ON TABLE locked_logins IS 'The log-ins that such a restore has locked, until the service accounts has told their owners';
COMMENT ON COLUMN locked_logins.is_new IS 'The service has not yet marked the passkeys of this log-in as doubted';
