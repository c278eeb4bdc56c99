#!/bin/bash
# Run by the image's entrypoint in a new primary: lets the standby follow, and makes every commit wait for it.
set -eu
psql --set=ON_ERROR_STOP=1 --username="$POSTGRES_USER" --dbname="$POSTGRES_DB" --quiet <<SQL
-- Or the log has the password.
SET log_statement = 'none'; SET log_min_error_statement = 'panic';
CREATE ROLE replicator WITH REPLICATION LOGIN PASSWORD '$(cat /secrets/replication.password)';
SELECT pg_create_physical_replication_slot('standby');
ALTER SYSTEM SET synchronous_standby_names = 'standby';
SQL
bash /scripts/roles.sh
echo "host replication replicator samenet scram-sha-256" >>"$PGDATA/pg_hba.conf"
