-- What the events of encoding version 14 add to a withdrawal.

ALTER TABLE withdrawals ADD COLUMN max_fee bigint, ADD COLUMN cancel_requested_at timestamptz;
COMMENT ON COLUMN withdrawals.max_fee IS
  'Asset units, 10^-8: the highest fee that the request allowed. Null before encoding version 14';
COMMENT ON COLUMN withdrawals.cancel_requested_at IS 'When the customer first asked to cancel it; null if never';
