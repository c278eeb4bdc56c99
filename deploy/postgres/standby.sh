#!/bin/bash
# A standby: copies the primary when it has no data of its own, or lacks more than the primary has kept; then follows it.
set -eu
password=$(cat /secrets/replication.password)
ask() {
    PGPASSWORD=$password PGCONNECT_TIMEOUT=5 psql --host="$PRIMARY" --username=replicator --dbname=postgres \
        --set=ON_ERROR_STOP=1 --quiet --no-align --tuples-only --command="$1"
}
slot="FROM pg_replication_slots WHERE slot_name = 'standby'"
# While this is there, no copy was finished.
copy=$PGDATA/copy

# A primary that does not answer is followed when it does.
is_too_far_behind() { [ "$(ask "SELECT wal_status $slot" || true)" = lost ]; }

# A standby that was hung or cut off for too long would request the missing WAL for ever. Docker restarts it.
stop_when_too_far_behind() {
    until sleep 30 && is_too_far_behind; do :; done
    pg_ctl stop --mode=fast --no-wait
}

if is_too_far_behind; then
    echo "The primary no longer has all that is missing here"
    mkdir -p "$copy"
    ask "SELECT pg_drop_replication_slot('standby')"
fi
if [ -e "$copy" ] || [ ! -s "$PGDATA/PG_VERSION" ]; then
    echo "Copying the primary at $PRIMARY"
    # What is no whole database cannot replace a lost primary: it only takes up room.
    [ -s "$PGDATA/PG_VERSION" ] || find "$PGDATA" -mindepth 1 -delete
    mkdir -p "$copy"
    find "$copy" -mindepth 1 -delete
    ask "SELECT pg_create_physical_replication_slot('standby') WHERE NOT EXISTS (SELECT $slot)"
    PGPASSWORD=$password pg_basebackup --host="$PRIMARY" --username=replicator --pgdata="$copy" --checkpoint=fast \
        --slot=standby --write-recovery-conf
    echo "synchronous_standby_names = ''" >>"$copy/postgresql.auto.conf"
    # Until now the old data could have replaced a primary that is lost.
    rm -f "$PGDATA/PG_VERSION"
    find "$PGDATA" -mindepth 1 ! -path "$copy*" -delete
    # Last PG_VERSION, which says that the copy is whole.
    mv "$copy"/[[:lower:]]* "$PGDATA"
    mv "$copy/PG_VERSION" "$PGDATA"
    rmdir "$copy"
fi
# The standby's own name is what the primary waits for. The password may be a new one.
sed -i '/^primary_conninfo/d' "$PGDATA/postgresql.auto.conf"
echo "primary_conninfo = 'host=$PRIMARY user=replicator application_name=standby password=$password'" \
    >>"$PGDATA/postgresql.auto.conf"
# A new volume has the mode of the image's folder, which PostgreSQL refuses.
chmod 700 "$PGDATA"
# This must not be a child of the server, which would take the failure of an unknown child for a crash.
(stop_when_too_far_behind &)
exec "$@"
