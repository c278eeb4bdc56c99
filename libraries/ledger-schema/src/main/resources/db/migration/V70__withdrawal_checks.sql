-- Whether an open withdrawal may be paid, decided once: by its owner's address book and the operator's own checks.
-- docs/withdrawals.md.

CREATE TABLE withdrawal_checks (
  withdrawal_id bigint      PRIMARY KEY,
  state         text        NOT NULL CHECK (state IN ('accepted', 'waiting', 'refused')),
  reason        text        NOT NULL DEFAULT '',
  decided_by    text        NOT NULL,
  decided_at    timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE withdrawal_checks IS 'Only accepted withdrawals are paid; those that wait are for an operator to decide';
COMMENT ON COLUMN withdrawal_checks.decided_by IS 'exchange, checks (the operator''s program), or the operator''s user name';
