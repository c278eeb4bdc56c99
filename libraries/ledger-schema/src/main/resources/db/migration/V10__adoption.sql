-- Records that are older than the chain, as after a restore: an operator has them brought up to what the chain says.
-- docs/settlement.md.

ALTER TABLE settlement_control DROP CONSTRAINT settlement_control_resume_check;
ALTER TABLE settlement_control ADD CONSTRAINT settlement_control_resume_check
  CHECK (resume IN ('CONTINUE', 'NEW_CHAIN', 'SHOW', 'ADOPT'));
-- Some databases of development have these already, of a migration with another number.
ALTER TABLE settlement_control ADD COLUMN IF NOT EXISTS resume_sequence bigint;
ALTER TABLE settlement_control ADD CHECK (resume NOT IN ('SHOW', 'ADOPT') OR resume_sequence IS NOT NULL);
COMMENT ON COLUMN settlement_control.resume IS
  'Set by an operator once settlement has stopped: CONTINUE on the same chain, NEW_CHAIN to begin again on an empty one. SHOW and ADOPT are for ''exchange settlement adopt''';
COMMENT ON COLUMN settlement_control.resume_sequence IS
  'The word waits until the ledger has this event of the journal: which withdrawals there are must be known';

ALTER TABLE settlement_wallets DROP CONSTRAINT settlement_wallets_confirmed_check;
ALTER TABLE settlement_wallets ADD CONSTRAINT settlement_wallets_confirmed_check
  CHECK (confirmed >= 0 OR kind = 'deposit');
COMMENT ON COLUMN settlement_wallets.confirmed IS
  'Base units in blocks, by these records; deposit: those credited in the books and not swept yet, negative if they were swept before a restored exchange has credited them again';
DROP INDEX settlement_wallets_unswept;
CREATE INDEX settlement_wallets_unswept ON settlement_wallets (confirmed) WHERE kind = 'deposit' AND confirmed <> 0;

CREATE TABLE IF NOT EXISTS settlement_adoptions (
  chain            integer     NOT NULL,
  tx_id            text        NOT NULL,
  kind             text        NOT NULL CHECK (kind IN ('settlement', 'sweep', 'payout')),
  subject          bigint      NOT NULL,
  sender_wallet    integer     NOT NULL,
  recipient_wallet integer,
  recipient        text        NOT NULL,
  amount           bigint      NOT NULL,
  network_fee      bigint      NOT NULL,
  nonce            bigint,
  body             text,
  signed_at        timestamptz,
  block_height     bigint,
  account_id       bigint,
  is_booked        boolean     NOT NULL,
  taken_off        boolean     NOT NULL DEFAULT false,
  found_at         timestamptz NOT NULL DEFAULT clock_timestamp(),
  adopted_at       timestamptz,
  PRIMARY KEY (chain, tx_id)
);
COMMENT ON TABLE settlement_adoptions IS
  'Transfers of the exchange that the chain had and the records did not, when an operator asked';
COMMENT ON COLUMN settlement_adoptions.subject IS
  'By its metadata on chain: the batch, the account that it swept, or the withdrawal that it paid';
COMMENT ON COLUMN settlement_adoptions.nonce IS 'Null, as what follows from it: the records had the transfer as failed';
COMMENT ON COLUMN settlement_adoptions.block_height IS 'Null: it waited for a block';
COMMENT ON COLUMN settlement_adoptions.account_id IS 'Whose deposit or withdrawal it was; null if that is not known';
COMMENT ON COLUMN settlement_adoptions.is_booked IS
  'False: it paid a withdrawal that a restored exchange has never heard of';
COMMENT ON COLUMN settlement_adoptions.taken_off IS 'What it paid has been taken off the account by an adjustment';
COMMENT ON COLUMN settlement_adoptions.adopted_at IS 'Null: it was only shown';
COMMENT ON COLUMN settlement_transfers.withdrawal_id IS
  'Of a payout; negative if the books do not know its withdrawal, see settlement_adoptions';
