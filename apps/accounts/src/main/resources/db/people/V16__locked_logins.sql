-- A restore whose lost changes cannot be read may revive a passkey or an address that its owner had removed.

ALTER TABLE passkey ADD COLUMN IF NOT EXISTS is_doubted boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN passkey.is_doubted IS 'It cannot log in alone until it has been used with the password';

CREATE INDEX IF NOT EXISTS withdrawal_address_suspended ON withdrawal_address (address_id) WHERE good_from = 'infinity';
COMMENT ON COLUMN withdrawal_address.good_from IS 'Infinity after such a restore, until the service restarts the waiting time';
