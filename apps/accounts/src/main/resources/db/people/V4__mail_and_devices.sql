-- Messages that wait for the mail server, devices that people log in with, and what undoes a new API key. docs/people.md.

CREATE TABLE message (
  message_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  recipient text NOT NULL,
  subject text NOT NULL,
  body text NOT NULL,
  tries integer NOT NULL DEFAULT 0,
  next_try timestamptz NOT NULL DEFAULT now(),
  expires_at timestamptz NOT NULL
);
CREATE INDEX message_next_try ON message (next_try);
COMMENT ON TABLE message IS 'Deleted once the mail server has it, or when it is too late';

CREATE TABLE device (
  token_hash bytea NOT NULL,
  person_id bigint NOT NULL REFERENCES person,
  used_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (token_hash, person_id)
);
CREATE INDEX device_person ON device (person_id);
COMMENT ON TABLE device IS 'Browsers that somebody has logged in with: wrong passwords from elsewhere do not lock them out';

ALTER TABLE market_key ADD COLUMN stop_hash bytea UNIQUE;
COMMENT ON COLUMN market_key.stop_hash IS 'Of the token by which whoever reads the e-mail ends the key';

ALTER TABLE link ADD COLUMN email_key text;
UPDATE link SET email_key = lower(email);
COMMENT ON COLUMN link.email_key IS 'As in person';

ALTER TABLE recovery_code ADD COLUMN salt bytea;
COMMENT ON COLUMN recovery_code.salt IS 'Null: code_hash is SHA-256, as it was before codes were hashed with Argon2id';
