-- Passkeys (WebAuthn). docs/people.md.

CREATE TABLE passkey (
  passkey_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  person_id bigint NOT NULL REFERENCES person,
  credential_id bytea NOT NULL UNIQUE,
  credential bytea NOT NULL,
  sign_count bigint NOT NULL,
  label text NOT NULL,
  created_at timestamptz NOT NULL DEFAULT now(),
  stop_hash bytea NOT NULL UNIQUE
);
CREATE INDEX passkey_person ON passkey (person_id);
COMMENT ON COLUMN passkey.credential IS 'Attested credential data: the public key, as WebAuthn encodes it';
COMMENT ON COLUMN passkey.stop_hash IS 'Of the token by which whoever reads the e-mail takes the passkey away again';

CREATE TABLE challenge (
  token_hash bytea PRIMARY KEY,
  expires_at timestamptz NOT NULL
);
COMMENT ON TABLE challenge IS 'What passkeys are to sign; each is good once';
