-- Transactions that are set aside no longer need operators, unless a deposit address has more than was recorded.

COMMENT ON COLUMN network_doubts.dismissed_by IS
  'Who has ended the retries: the exchange, after a day in which no balance called for them, or earlier two operators';
