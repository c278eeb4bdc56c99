-- A sweep that moves nothing still costs gas, so its delay has to outlast a restart or a failed request.
CREATE TABLE network_sweep_delays (
  network    text           NOT NULL,
  account_id bigint         NOT NULL,
  asset      text           NOT NULL,
  is_needed  boolean        NOT NULL,
  units      numeric(78, 0) NOT NULL,
  failures   integer        NOT NULL,
  sweeps     integer        NOT NULL,
  retry_at   timestamptz    NOT NULL,
  blocker    text,
  PRIMARY KEY (network, account_id, asset, is_needed)
);
COMMENT ON TABLE network_sweep_delays IS
  'Deposit addresses whose next sweep has to wait. Deleting a row ends its delay';
COMMENT ON COLUMN network_sweep_delays.is_needed IS
  'Whether a withdrawal waited for the sweep. Such attempts count apart';
COMMENT ON COLUMN network_sweep_delays.units IS 'The unswept amount. The row no longer applies once that has changed';
COMMENT ON COLUMN network_sweep_delays.failures IS 'Attempts since the last sweep that was sent';
COMMENT ON COLUMN network_sweep_delays.sweeps IS 'Sweeps that were sent. Each further one tries the next wallet';
