-- People who signed up by themselves. What they may do in the market is in the cluster's state, not here.

CREATE TABLE person (
  person_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  email text NOT NULL,
  email_key text NOT NULL UNIQUE,
  password_hash text,
  account bigint UNIQUE,
  totp_secret bytea,
  totp_pending bytea,
  totp_step bigint NOT NULL DEFAULT 0,
  created_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON COLUMN person.email_key IS 'In lower case: how somebody is found';
COMMENT ON COLUMN person.account IS 'Null until the e-mail address is confirmed';
COMMENT ON COLUMN person.totp_step IS 'The last 30 seconds whose code was used: none is good twice';

CREATE SEQUENCE account_number START 1000000000;

CREATE TABLE link (
  token_hash bytea PRIMARY KEY,
  email text NOT NULL,
  expires_at timestamptz NOT NULL
);
COMMENT ON TABLE link IS 'Sent by e-mail: whoever has the token may choose the password';

CREATE TABLE market_key (
  key_id bigint PRIMARY KEY,
  person_id bigint NOT NULL REFERENCES person,
  account bigint NOT NULL,
  generation bigint NOT NULL,
  is_session boolean NOT NULL,
  token_hash bytea UNIQUE,
  label text NOT NULL DEFAULT '',
  may_trade boolean NOT NULL,
  may_withdraw boolean NOT NULL,
  networks text NOT NULL DEFAULT '',
  created_at timestamptz NOT NULL DEFAULT now(),
  expires_at timestamptz,
  ended_at timestamptz
);
CREATE INDEX market_key_person ON market_key (person_id);
COMMENT ON TABLE market_key IS 'API keys of the cluster''s state; a session is one with a short life';
COMMENT ON COLUMN market_key.generation IS 'Seconds since 1970: an id that is used again gets another secret, even after a restore';

CREATE TABLE recovery_code (
  person_id bigint NOT NULL REFERENCES person,
  code_hash bytea NOT NULL,
  PRIMARY KEY (person_id, code_hash)
);

CREATE TABLE attempt (
  subject text PRIMARY KEY,
  attempts integer NOT NULL,
  until timestamptz NOT NULL
);
CREATE INDEX attempt_until ON attempt (until);
