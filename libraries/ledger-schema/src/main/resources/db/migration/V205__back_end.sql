-- The ids under which a firm's back end knows its accounts and API keys. Both tables are copies of the journal.
-- docs/developers/back-end.md.

CREATE TABLE back_end_accounts (
  account_id  bigint PRIMARY KEY,
  external_id text COLLATE "C" NOT NULL,
  block_id    bigint
);
-- Not unique: the cluster does not know these ids, and no event may stop the ledger.
CREATE INDEX back_end_accounts_id ON back_end_accounts (external_id);
COMMENT ON TABLE back_end_accounts IS 'The accounts that a firm''s back end has opened';
COMMENT ON COLUMN back_end_accounts.external_id IS 'The back end''s own id of the account';
COMMENT ON COLUMN back_end_accounts.block_id IS
  'The sequence in admin_audit of the back end''s own block; null if none is in force';

CREATE TABLE back_end_keys (
  api_key_id  bigint PRIMARY KEY,
  account_id  bigint NOT NULL,
  external_id text COLLATE "C" NOT NULL,
  issued_at   timestamptz NOT NULL
);
CREATE INDEX back_end_keys_id ON back_end_keys (account_id, external_id);
COMMENT ON TABLE back_end_keys IS 'The API keys that a firm''s back end has issued; api_keys has their state';
COMMENT ON COLUMN back_end_keys.external_id IS 'The back end''s own id of the key, within the account';

ALTER TABLE api_keys DROP CONSTRAINT api_keys_owner_check,
  ADD CONSTRAINT api_keys_owner_check CHECK (owner IN ('OPERATOR', 'CUSTOMER', 'BACK_END'));
