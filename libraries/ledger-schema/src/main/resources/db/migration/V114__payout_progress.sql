-- What customers are told about a withdrawal that is accepted, but not on its network yet.

ALTER TABLE withdrawal_checks ADD COLUMN wait_reason text;
COMMENT ON COLUMN withdrawal_checks.wait_reason IS 'Why the last attempt to pay it was put off, worded for the customer';

ALTER TABLE network_payouts ADD COLUMN sent_version integer;
COMMENT ON COLUMN network_payouts.sent_version IS
  'Position in transaction_ids of the version that a node or a block took last; 0: none; NULL: written by an older release';
