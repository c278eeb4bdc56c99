-- Transactions that the nodes of a network could not report in full, or reported differently. Reading goes on without
-- them; docs/networks.md explains how they are resolved.

CREATE TABLE network_doubts (
  network         text        NOT NULL,
  block_height    bigint      NOT NULL,
  block_hash      text        NOT NULL,
  transaction_ids text[]      NOT NULL,
  reason          text        NOT NULL,
  attempts        integer     NOT NULL DEFAULT 0,
  retry_at        timestamptz NOT NULL DEFAULT clock_timestamp(),
  dismissed_by    text,
  seen_at         timestamptz NOT NULL DEFAULT clock_timestamp(),
  PRIMARY KEY (network, block_height)
);
COMMENT ON TABLE network_doubts IS 'Transactions that are set aside, by block; a row is deleted once all nodes agree';
COMMENT ON COLUMN network_doubts.reason IS 'Why the first of the transactions is set aside';
COMMENT ON COLUMN network_doubts.attempts IS 'How often the block has been read again';
COMMENT ON COLUMN network_doubts.dismissed_by IS 'The operators who have ended the retries and the alert';
CREATE INDEX network_doubts_open ON network_doubts (network, block_height) WHERE dismissed_by IS NULL;
