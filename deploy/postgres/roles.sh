#!/bin/bash
# Gives the database to two roles, of which neither is a superuser: 'owner' writes the books, and 'gateway' reads them and
# writes FIX sessions and webhooks. They also get the objects that exist. Run on the primary; it can be repeated.
set -eu
psql --set=ON_ERROR_STOP=1 --username="$POSTGRES_USER" --dbname="$POSTGRES_DB" --quiet <<'SQL'
-- Statements are logged in production, and a standby that is away would be waited for.
SET log_statement = 'none'; SET log_min_error_statement = 'panic';
SET synchronous_commit = local;
SET client_min_messages = warning;

SELECT format('CREATE ROLE %I LOGIN', name) FROM unnest('{owner,gateway}'::text[]) name WHERE to_regrole(name) IS NULL \gexec
\set password `cat /secrets/postgres-owner.password`
ALTER ROLE owner PASSWORD :'password';
\set password `cat /secrets/postgres-gateway.password`
ALTER ROLE gateway PASSWORD :'password';

ALTER DATABASE :"DBNAME" OWNER TO owner;
GRANT gateway TO owner;
CREATE SCHEMA IF NOT EXISTS fix;
CREATE SCHEMA IF NOT EXISTS webhooks;
-- PostgreSQL's own objects have lower ids. A column's sequence can change its owner only with its table.
SELECT format('ALTER %s %s OWNER TO %s', type, identity,
    CASE WHEN coalesce(schema, name) IN ('fix', 'webhooks') THEN 'gateway' ELSE 'owner' END)
FROM (SELECT tableoid, oid FROM pg_namespace
    UNION ALL SELECT tableoid, oid FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'S')
    UNION ALL SELECT tableoid, oid FROM pg_proc
    UNION ALL SELECT tableoid, oid FROM pg_type WHERE typtype IN ('d', 'e')) objects (catalog, id),
    pg_identify_object(catalog, id, 0)
WHERE id >= 16384 AND coalesce(schema, name) NOT LIKE 'pg\_%'
ORDER BY type = 'sequence' \gexec

GRANT USAGE ON SCHEMA public TO gateway;
GRANT SELECT ON ALL TABLES IN SCHEMA public TO gateway;
ALTER DEFAULT PRIVILEGES FOR ROLE owner IN SCHEMA public GRANT SELECT ON TABLES TO gateway;
SQL
