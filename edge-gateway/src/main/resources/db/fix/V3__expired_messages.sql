-- Session-level messages have no rows either, so a missing row does not show that a report has expired.

CREATE TABLE expiry (
  session_id bigint PRIMARY KEY,
  epoch integer NOT NULL,
  sequence integer NOT NULL
);
COMMENT ON TABLE expiry IS 'The last message of each session that was deleted, and can no longer be resent';

-- Earlier deletions were not recorded. Assume the worst for the sessions that were old or long enough to have any.
INSERT INTO expiry
SELECT session_id, epoch,
  coalesce((SELECT min(sequence) FROM message m WHERE m.session_id = s.session_id AND m.epoch = s.epoch), next_out) - 1
FROM session s WHERE created_at < now() - interval '7 days' OR next_out > 100000;
