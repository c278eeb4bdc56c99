-- Orders the Logons of a session, and lets limits apply to a firm. Gateways of 0.4.0 leave these columns as they are.

ALTER TABLE session ADD COLUMN firm_id bigint, ADD COLUMN logon_sent_at timestamptz, ADD COLUMN logon_at timestamptz;
COMMENT ON COLUMN session.firm_id IS 'The master of a sub-account, or else account_id; null: not known yet';
COMMENT ON COLUMN session.logon_sent_at IS 'SendingTime of the latest accepted Logon; an earlier one is refused';
COMMENT ON COLUMN session.logon_at IS 'When that Logon was accepted';
CREATE INDEX session_firm ON session (coalesce(firm_id, account_id), service);
