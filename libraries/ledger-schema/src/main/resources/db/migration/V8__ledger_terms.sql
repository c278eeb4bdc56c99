-- Which of several ledger adapters is the active one. docs/settlement.md.

CREATE TABLE ledger_term (
  singleton   boolean     PRIMARY KEY DEFAULT true CHECK (singleton),
  token       bigint      NOT NULL,
  holder      text        NOT NULL,
  promoted_at timestamptz NOT NULL
);
COMMENT ON TABLE ledger_term IS
  'The active ledger adapter. Each of its transactions locks the row FOR SHARE on condition that the token is its own, so that one that was replaced commits nothing any more';
COMMENT ON COLUMN ledger_term.token IS
  'One more with each promotion; the gate before the DeCoin node refuses transfers of lower ones';
COMMENT ON COLUMN ledger_term.holder IS 'Application name of its connections';
INSERT INTO ledger_term (token, holder, promoted_at) VALUES (0, '', clock_timestamp());

CREATE TABLE ledger_lease (
  singleton  boolean     PRIMARY KEY DEFAULT true CHECK (singleton),
  token      bigint      NOT NULL,
  renewed_at timestamptz NOT NULL
) WITH (fillfactor = 20);
COMMENT ON TABLE ledger_lease IS
  'When the active ledger adapter last showed that it runs. One that is silent for LEDGER_TAKEOVER_MS is replaced';
INSERT INTO ledger_lease (token, renewed_at) VALUES (0, clock_timestamp());
