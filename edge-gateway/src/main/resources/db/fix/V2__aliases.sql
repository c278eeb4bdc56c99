-- Client ids that the cluster does not store. They are in this schema for all protocols, because the gateways own it.

CREATE TABLE alias (
  account_id bigint NOT NULL,
  kind text NOT NULL,
  name text NOT NULL,
  given_ns bigint NOT NULL,
  order_id bigint NOT NULL,
  client_order_id text NOT NULL,
  PRIMARY KEY (account_id, kind, name, given_ns)
);
CREATE INDEX alias_given ON alias USING brin (given_ns);
COMMENT ON TABLE alias IS 'The client ids of amendments, cancels and lists, and the orders that they name';
COMMENT ON COLUMN alias.given_ns IS 'Cluster time of the request';
COMMENT ON COLUMN alias.order_id IS '0: only client_order_id is known, or, if that is empty, the alias was withdrawn';

INSERT INTO alias
SELECT s.account_id, upper(split_part(n.name, ' ', 1)), n.value, extract(epoch FROM s.used_at) * 1e9,
  split_part(n.name, ' ', 2)::bigint, ''
FROM note n JOIN session s USING (session_id)
WHERE n.name ~ '^(order|list) [0-9]+$' AND length(n.value) <= 256
ON CONFLICT DO NOTHING;
