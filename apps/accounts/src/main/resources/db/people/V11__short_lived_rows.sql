-- Sign-ups and passkey log-ins delete expired rows. These tables hold only unexpired ones, so indexing them is quick.

CREATE INDEX IF NOT EXISTS challenge_expiry ON challenge (expires_at);
CREATE INDEX IF NOT EXISTS link_expiry ON link (expires_at);
