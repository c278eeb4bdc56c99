#!/bin/bash
# Lets the primary commit alone while its standby does not respond, and makes commits wait again once it has caught up.
#
# STANDBY_STATE_FILE is on a volume of its own, so it outlives the primary's data. It says 'synchronous' only while the
# standby has every acknowledged commit: 'stale' reaches the disk before the first commit is released, and 'synchronous'
# is written after the standby has flushed the last commit that did not wait. This script may be killed at any point.
set -euo pipefail

readonly POLL_INTERVAL_S=0.5 MAX_STALLED_POLLS=6 QUERY_TIMEOUT_S=60
export PGAPPNAME=watch-standby PGCONNECT_TIMEOUT=10
psql=(psql --username="$POSTGRES_USER" --dbname=postgres --set=ON_ERROR_STOP=1 --no-psqlrc --quiet --no-align --tuples-only)

# One session serves all polls, because production logs every connection.
coproc session { "${psql[@]}"; }

# query SQL VARIABLE...: reads the result's only row into the variables.
query() {
    echo "$1;" >&"${session[1]}"
    IFS='|' read -r -t "$QUERY_TIMEOUT_S" -u "${session[0]}" "${@:2}"
}

set_standby_names() {
    query "ALTER SYSTEM SET synchronous_standby_names = '$1'; SELECT pg_reload_conf()" _
}

record() {
    echo "$1" >"$STANDBY_STATE_FILE.new"
    sync "$STANDBY_STATE_FILE.new"
    mv "$STANDBY_STATE_FILE.new" "$STANDBY_STATE_FILE"
    sync "$(dirname "$STANDBY_STATE_FILE")"
    state=$1
    echo "The standby is $state"
}

mark_stale() {
    [[ $state == stale* ]] || record "stale since $(date --utc +%FT%TZ)"
    close_barrier
}

# Prints a WAL position beyond which every commit waits for the standby. Commits begin to wait only when the checkpointer
# has reloaded the setting, which may be long after pg_stat_replication shows 'sync'. It has certainly done so before the
# second of two checkpoints.
find_barrier() {
    "${psql[@]}" --command="SET statement_timeout = '10min'" --command=CHECKPOINT --command=CHECKPOINT \
        --command="SELECT pg_current_wal_flush_lsn() - '0/0' WHERE current_setting('synchronous_standby_names') = 'standby'"
}

close_barrier() {
    [ -z "$barrier_pipe" ] || exec {barrier_pipe}<&-
    barrier_pipe='' barrier_lsn=''
}

# Takes one step towards 'synchronous'. It never blocks, because the standby may fail again meanwhile.
resynchronise() {
    if [ -z "$barrier_pipe" ]; then
        if ((previous_primary_lsn > 0 && standby_lsn >= previous_primary_lsn)); then
            set_standby_names standby
            exec {barrier_pipe}< <(find_barrier)
        fi
    elif [ -z "$barrier_lsn" ]; then
        if read -r -t 0 -u "$barrier_pipe"; then
            read -r -u "$barrier_pipe" barrier_lsn || close_barrier
        fi
    elif ((standby_lsn >= barrier_lsn)); then
        record synchronous
        close_barrier
    fi
}

# Only a waiting commit counts, so that starting or stopping an idle database does not make the standby stale.
is_stalled() {
    [ -n "$oldest_waiting" ] && [[ $oldest_waiting == "$previous_oldest_waiting" || $standby_lsn == "$previous_standby_lsn" ]]
}

state='' standby_names='' oldest_waiting='' barrier_pipe='' barrier_lsn='' recovering=''
declare -i primary_lsn=0 standby_lsn=0 stalled_polls=0
if [ -e "$STANDBY_STATE_FILE" ]; then
    # The previous watcher may have been killed before its last write was durable.
    sync "$(dirname "$STANDBY_STATE_FILE")"
    state=$(cat "$STANDBY_STATE_FILE")
fi

# A primary that is being restored accepts no commits yet.
query "SELECT pg_is_in_recovery()" recovering
[ "$recovering" = f ] || exit 0

while sleep "$POLL_INTERVAL_S"; do
    previous_primary_lsn=$primary_lsn previous_standby_lsn=$standby_lsn previous_oldest_waiting=$oldest_waiting
    query "SELECT current_setting('synchronous_standby_names'), pg_current_wal_flush_lsn() - '0/0',
        (SELECT coalesce(max(flush_lsn - '0/0'), 0) FROM pg_stat_replication
            WHERE application_name = 'standby' AND state = 'streaming'),
        (SELECT min(backend_xid::text::bigint) FROM pg_stat_activity WHERE wait_event = 'SyncRep')" \
        standby_names primary_lsn standby_lsn oldest_waiting
    if is_stalled; then stalled_polls+=1; else stalled_polls=0; fi

    [ "$standby_names" = standby ] || mark_stale
    # Without a state, this primary has never been followed. It may be an empty one beside a standby with the real data.
    if ((stalled_polls >= MAX_STALLED_POLLS)) && [ -n "$state" ]; then
        mark_stale
        set_standby_names ''
        stalled_polls=0
    elif [ "$state" != synchronous ]; then
        resynchronise
    fi
done
