# shellcheck shell=bash disable=SC2154
# Replaces single databases in the running PostgreSQL server: the exchange's by a dump, and that of the old ledgers.

# client PROGRAM ARGUMENT...: its commits do not wait for a standby, which may still be copying the primary.
client() { on_primary env PGOPTIONS='-c synchronous_commit=local -c client_min_messages=error' "$@"; }

# sql DATABASE OPTION...: runs the statements on standard input.
sql() { client psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 --dbname="$1" "${@:2}" >/dev/null; }

# replace_database NAME LOADER: has the function LOADER fill a new database, which then gets the name. The old one stays
# under another name. If that exists already, the database to be replaced is the work of an interrupted attempt.
replace_database() {
    local main
    main=$(setting POSTGRES_DB exchange)
    sql postgres --set=main="$main" --set=kept_main="${main}_$restore_id" <<'SQL'
DROP DATABASE IF EXISTS exchange_restoring WITH (FORCE);
SELECT format('CREATE DATABASE exchange_restoring OWNER %s', datdba::regrole)
    FROM pg_database WHERE datname IN (:'main', :'kept_main') LIMIT 1 \gexec
SQL
    "$2" exchange_restoring
    sql postgres --set=name="$1" --set=kept="$1_$restore_id" <<'SQL'
SELECT EXISTS (SELECT FROM pg_database WHERE datname = :'name')
    AND NOT EXISTS (SELECT FROM pg_database WHERE datname = :'kept') AS is_old \gset
\if :is_old
-- A database that is in use cannot be renamed, and gateways reconnect at once.
ALTER DATABASE :"name" ALLOW_CONNECTIONS false;
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = :'name';
BEGIN;
ALTER DATABASE :"name" RENAME TO :"kept";
ALTER DATABASE :"kept" ALLOW_CONNECTIONS true;
COMMIT;
\endif
DROP DATABASE IF EXISTS :"name" WITH (FORCE);
ALTER DATABASE exchange_restoring RENAME TO :"name";
SQL
}

load_dump() { in_scratch cat "$scratch/postgres" | client pg_restore --exit-on-error --dbname="$1"; }

# The ledger that this restore has replaced lacks what earlier restores lost, so all saved ledgers are loaded.
load_ledgers() {
    local file
    for file in "$restores"/*/ledger.sql; do sql "$1" <"$file"; done
}
