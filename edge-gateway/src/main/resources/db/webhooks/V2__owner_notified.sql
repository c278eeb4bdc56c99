-- The accounts service e-mails the owner of an endpoint that has been disabled.

ALTER TABLE endpoint ADD COLUMN owner_notified boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN endpoint.owner_notified IS 'No e-mail about its being disabled is due; cleared when it is resumed';

UPDATE endpoint SET owner_notified = true WHERE status = 'disabled';
CREATE INDEX endpoint_unnotified ON endpoint (webhook_id) WHERE status = 'disabled' AND NOT owner_notified;
