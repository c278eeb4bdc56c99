-- Second factors and e-mail for withdrawals. docs/people.md.

CREATE TABLE IF NOT EXISTS withdrawal_confirmation (
  person_id bigint NOT NULL REFERENCES person ON DELETE CASCADE,
  request_id uuid NOT NULL,
  terms text NOT NULL,
  after_id bigint NOT NULL,
  confirmed boolean NOT NULL DEFAULT false,
  expires_at timestamptz NOT NULL,
  PRIMARY KEY (person_id, request_id)
);
CREATE INDEX IF NOT EXISTS withdrawal_confirmation_expiry ON withdrawal_confirmation (expires_at);
COMMENT ON TABLE withdrawal_confirmation IS 'Recent withdrawal requests of sessions, so that a retry needs no new code';
COMMENT ON COLUMN withdrawal_confirmation.after_id IS 'The newest withdrawal in the ledger before this request';
COMMENT ON COLUMN withdrawal_confirmation.confirmed IS 'False while the second factor is being checked';

CREATE TABLE IF NOT EXISTS withdrawal_mail (
  only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
  last_id bigint NOT NULL
);
COMMENT ON TABLE withdrawal_mail IS 'The last withdrawal whose e-mail has been queued';

-- Earlier withdrawals get no e-mail. On a new exchange, the ledger may not have created its tables yet.
DO $$
DECLARE
  newest bigint;
BEGIN
  IF to_regclass('public.withdrawals') IS NOT NULL THEN
    SELECT max(withdrawal_id) INTO newest FROM public.withdrawals;
  END IF;
  INSERT INTO withdrawal_mail (last_id) VALUES (coalesce(newest, 0)) ON CONFLICT DO NOTHING;
END $$;
