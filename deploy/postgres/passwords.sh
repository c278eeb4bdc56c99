#!/bin/bash
# Gives PostgreSQL's roles the passwords of /secrets, where 'secrets' may have made new ones. Run on the primary by
# 'make -f Makefile.exchange restart'.
set -eu
for role in "$POSTGRES_USER" owner gateway replicator; do
    case $role in
        replicator) export file=/secrets/replication.password ;;
        "$POSTGRES_USER") export file=/secrets/postgres.password ;;
        *) export file=/secrets/postgres-$role.password ;;
    esac
    # Statements are logged in production, and a standby that is away would be waited for.
    psql --username="$POSTGRES_USER" --dbname=postgres --set=ON_ERROR_STOP=1 --quiet --set=role="$role" <<'SQL'
SET log_statement = 'none'; SET log_min_error_statement = 'panic';
SET synchronous_commit = local;
\set password `cat "$file"`
ALTER ROLE :"role" PASSWORD :'password';
SQL
done
