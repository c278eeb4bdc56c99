-- The networks of NETWORKS_FILE, such as Ethereum; DeCoin has tables of its own (V6__funds.sql). One writer: the
-- network's thread of the active ledger adapter (network_addresses: also its internal endpoint). What the books say of a
-- deposit is in the table deposits, which follows from the journal. docs/networks.md explains it.

CREATE TABLE network_scans (
  network       text        PRIMARY KEY,
  first_hash    text        NOT NULL,
  next_height   bigint      NOT NULL CHECK (next_height >= 0),
  payments_from bigint      NOT NULL DEFAULT 0,
  updated_at    timestamptz NOT NULL DEFAULT clock_timestamp()
);
COMMENT ON TABLE network_scans IS 'How far blocks have been read; moved with what was found in them';
COMMENT ON COLUMN network_scans.first_hash IS 'Hash of the chain''s first block: another one is another chain';
COMMENT ON COLUMN network_scans.next_height IS 'May be set back to have blocks read again: nothing is credited twice';
COMMENT ON COLUMN network_scans.payments_from IS 'The vault''s payments with lower numbers are certain, and in the books';

CREATE TABLE network_blocks (
  network text   NOT NULL,
  height  bigint NOT NULL,
  hash    text   NOT NULL,
  PRIMARY KEY (network, height)
);
COMMENT ON TABLE network_blocks IS 'The newest blocks that were read, by which a reorganisation is found';

CREATE TABLE network_addresses (
  network    text        NOT NULL,
  address    text        NOT NULL,
  account_id bigint      NOT NULL CHECK (account_id > 0),
  created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (network, address),
  UNIQUE (network, account_id)
);
COMMENT ON TABLE network_addresses IS
  'Whose a deposit address is: an index only. Addresses follow from the network''s deposit_key and the account';

CREATE TABLE network_deposits (
  deposit_id     bytea          PRIMARY KEY CHECK (length(deposit_id) = 32),
  network        text           NOT NULL,
  transaction_id text           NOT NULL,
  address        text           NOT NULL,
  account_id     bigint         NOT NULL,
  asset          text           NOT NULL,
  units          numeric(78, 0) NOT NULL CHECK (units > 0),
  amount         bigint         NOT NULL CHECK (amount >= 0),
  is_mined       boolean        NOT NULL DEFAULT false,
  block_height   bigint,
  state          text           NOT NULL CHECK (state IN
    ('waiting', 'seen', 'small', 'due', 'credited', 'unclaimed', 'gone', 'lost', 'written_off')),
  decision       text           CHECK (decision IN ('accepted', 'waiting', 'refused')),
  decided_by     text,
  reason         text,
  swept_height   bigint,
  seen_at        timestamptz    NOT NULL DEFAULT clock_timestamp()
);
COMMENT ON TABLE network_deposits IS 'What addresses got of an asset, one row for each transaction';
COMMENT ON COLUMN network_deposits.deposit_id IS 'SHA-256 of chain, transaction, address and asset; its id in the books';
COMMENT ON COLUMN network_deposits.units IS 'In the smallest unit that the asset has on the network';
COMMENT ON COLUMN network_deposits.amount IS 'Asset units, 10^-8, rounded down';
COMMENT ON COLUMN network_deposits.is_mined IS 'A block''s reward, which counts after a hundred blocks';
COMMENT ON COLUMN network_deposits.state IS
  'waiting: in no block yet; seen: in a block that is not certain yet; small: certain, waits until there is more; due: to be credited; credited: in the books; unclaimed: not credited, see reason; gone: replaced, or its block was dropped; lost: due or credited, then its block was dropped; written_off: lost, and an operator has given it up';
COMMENT ON COLUMN network_deposits.decision IS 'Of the operator''s checks; only accepted deposits are credited';
COMMENT ON COLUMN network_deposits.swept_height IS 'By which block it had left its address for a wallet';
CREATE INDEX network_deposits_account ON network_deposits (account_id, seen_at, deposit_id);
CREATE INDEX network_deposits_open ON network_deposits (network, state, block_height)
  WHERE state IN ('waiting', 'seen', 'due', 'lost');
CREATE INDEX network_deposits_unswept ON network_deposits (network, account_id, asset)
  WHERE state = 'credited' AND swept_height IS NULL;
CREATE INDEX network_deposits_recent ON network_deposits (network, block_height);

CREATE TABLE network_flows (
  network        text           NOT NULL,
  transaction_id text           NOT NULL,
  asset          text           NOT NULL,
  block_height   bigint         NOT NULL,
  at_addresses   numeric(78, 0) NOT NULL DEFAULT 0,
  reserve        numeric(78, 0) NOT NULL DEFAULT 0,
  paid           numeric(78, 0) NOT NULL DEFAULT 0,
  cost           numeric(78, 0),
  PRIMARY KEY (network, transaction_id, asset)
);
COMMENT ON TABLE network_flows IS 'What transactions did to the exchange''s addresses, in the asset''s smallest unit';
COMMENT ON COLUMN network_flows.at_addresses IS 'What deposit addresses gained, or lost';
COMMENT ON COLUMN network_flows.reserve IS 'What wallets got from outside; below 0: what left the cold address for outside';
COMMENT ON COLUMN network_flows.paid IS 'What left any other address for outside';
COMMENT ON COLUMN network_flows.cost IS 'The fee; NULL if somebody else paid it, or paid it in another asset';
CREATE INDEX network_flows_recent ON network_flows (network, block_height);

CREATE TABLE network_payouts (
  withdrawal_id   bigint      PRIMARY KEY,
  network         text        NOT NULL,
  transaction_ids text[]      NOT NULL,
  created_at      timestamptz NOT NULL DEFAULT clock_timestamp()
);
COMMENT ON TABLE network_payouts IS 'Withdrawals for which the vault has signed a payment; its own file is what counts';
COMMENT ON COLUMN network_payouts.transaction_ids IS 'Versions of the payment, the newest last: the network takes one at most';

CREATE TABLE network_forgotten (
  network        text    NOT NULL,
  transaction_id text    NOT NULL,
  withdrawal_id  bigint  NOT NULL,
  account_id     bigint  NOT NULL,
  asset          text    NOT NULL,
  amount         bigint  NOT NULL CHECK (amount > 0),
  is_taken_off   boolean NOT NULL DEFAULT false,
  PRIMARY KEY (network, transaction_id, withdrawal_id)
);
COMMENT ON TABLE network_forgotten IS
  'Withdrawals that were paid, though the books lack them (after a restore) or call them failed';

CREATE TABLE network_coins (
  network      text    NOT NULL,
  coin_id      text    NOT NULL,
  address      text    NOT NULL,
  account_id   bigint  NOT NULL,
  units        bigint  NOT NULL CHECK (units > 0),
  is_mined     boolean NOT NULL DEFAULT false,
  block_height bigint  NOT NULL,
  spent_height bigint,
  PRIMARY KEY (network, coin_id)
);
COMMENT ON TABLE network_coins IS 'On Bitcoin: coins of deposit addresses and wallets, as blocks made and spent them';
COMMENT ON COLUMN network_coins.coin_id IS 'TRANSACTION:OUTPUT';
COMMENT ON COLUMN network_coins.account_id IS '0: the wallet that pays withdrawals; -1: the cold address';
CREATE INDEX network_coins_unspent ON network_coins (network, units) WHERE spent_height IS NULL;

CREATE VIEW network_deposits_decimal AS
SELECT encode(d.deposit_id, 'hex') AS deposit_id, d.network, d.transaction_id, d.address, d.account_id, d.asset,
  decimal8(d.amount) AS amount, d.block_height, greatest(0, s.next_height - d.block_height) AS confirmations, d.state,
  d.reason, d.seen_at, l.credited_at, l.sequence AS credited_sequence
FROM network_deposits d LEFT JOIN network_scans s USING (network) LEFT JOIN deposits l USING (deposit_id);
