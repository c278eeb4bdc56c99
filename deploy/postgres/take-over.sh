#!/bin/bash
# Makes a new primary out of a copy of the standby's data, which are in /standby, where the primary's were. Neither server
# may run, and check-standby.sh must have passed: 'make -f Makefile.exchange failover-db' ensures both.
set -eu
# Until PG_VERSION is back, which comes last, no server starts here, and none makes a new database.
copy=$PGDATA/copy
mkdir -p "$copy"
rm -f "$PGDATA/PG_VERSION"
find "$PGDATA" -mindepth 1 ! -path "$copy" -delete
cp --archive /standby/. "$copy"
# The standby may have been about to copy the primary anew.
rm -rf "$copy/postmaster.pid" "$copy/copy"

sql() {
    psql --username="$POSTGRES_USER" --dbname=postgres --set=ON_ERROR_STOP=1 --quiet --output=/dev/null --command="$1"
}
# With archive_mode, the new timeline's history file is queued for the archive, if the primary has one.
# A standby does not start with fewer locks than its primary had.
pg_ctl start --pgdata="$copy" --timeout=3600 \
    --options="-c listen_addresses='' -c primary_conninfo='' -c archive_mode=on -c max_locks_per_transaction=$MAX_LOCKS"
# Before the promotion, so that nothing that the standby needs is thrown away.
sql "SELECT pg_create_physical_replication_slot('standby', true)"
pg_ctl promote --pgdata="$copy" --timeout=3600
sql "ALTER SYSTEM RESET primary_conninfo"
sql "ALTER SYSTEM RESET primary_slot_name"
sql "ALTER SYSTEM SET synchronous_standby_names = 'standby'"
pg_ctl stop --pgdata="$copy" --timeout=3600

# Otherwise a power cut could leave PG_VERSION beside files that were never written.
sync --file-system "$copy"
mv "$copy"/[[:lower:]]* "$PGDATA"
mv "$copy/PG_VERSION" "$PGDATA"
rmdir "$copy"
