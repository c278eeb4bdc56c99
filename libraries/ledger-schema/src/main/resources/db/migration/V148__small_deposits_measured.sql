-- Deposits below the minimum are compared with their address's balance, too. Earlier versions leave the column false.

ALTER TABLE network_deposits ADD COLUMN is_measured boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN network_deposits.is_measured IS 'Whether missing_units was determined while the state was small';
CREATE INDEX network_deposits_unmeasured ON network_deposits (network, block_height)
  WHERE state = 'small' AND NOT is_measured;
