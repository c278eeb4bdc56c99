# shellcheck shell=bash disable=SC2154
# The step 'postgres' of test-containers, which defines the variables and helpers. It runs PostgreSQL's two containers
# alone, without a JVM.

query() {
    timeout 60 docker exec "$(container postgres)" psql --username=exchange --quiet --no-align --tuples-only --command="$1"
}
standby_state() { docker exec "$(container postgres)" cat /var/tmp/standby-state; }
commit() { query "INSERT INTO commits VALUES ($1) RETURNING 'committed'"; }
commits() { query "SELECT string_agg(id::text, ' ' ORDER BY id) FROM commits"; }
log_of() { docker logs "$(container "$1")" 2>&1; }
start_postgres() { compose up --detach --no-deps postgres postgres-standby; }

# in_volume VOLUME COMMAND: runs a shell command as root in that volume.
in_volume() {
    docker run --rm --network=none --volume "${COMPOSE_PROJECT_NAME}_$1:/volume" --workdir=/volume --entrypoint=bash \
        "${POSTGRES_IMAGE:-postgres:15-bookworm}" -c "$2"
}

create_postgres() {
    # The variable is the container's.
    # shellcheck disable=SC2016
    compose up --no-start --no-deps postgres &&
        in_volume postgres-secrets 'for name in postgres postgres-owner postgres-gateway replication; do
            echo "$name" >"$name.password"
        done' &&
        start_postgres
}

# signal SERVICE SIGNAL PID: signals a process of that container, or with -1 all of them.
signal() { docker exec "$(container "$1")" bash -c "kill -$2 $3"; }

# The watcher needs 3 s to release a commit and 2 s to record a standby that has caught up.
after_watcher_could_act() {
    sleep 6
    "$@"
}

check_commits_without_standby() {
    crash postgres-standby
    check 'standby killed' committed commit 2
    check 'standby killed' '^stale since' standby_state
    crash postgres
    check 'stale standby' 'is stale since' refuses make failover-db
    revive postgres
    check 'primary restarted alone' '^1 2$' eventually commits
    check 'primary restarted alone' committed commit 3

    # While the checkpointer is stopped, PostgreSQL reports a synchronous standby, but commits do not wait for it.
    local checkpointer
    checkpointer=$(query "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")
    signal postgres STOP "$checkpointer"
    revive postgres-standby
    check 'slow checkpointer' '^sync$' eventually query 'SELECT sync_state FROM pg_stat_replication'
    check 'slow checkpointer' '^stale since' after_watcher_could_act standby_state
    signal postgres CONT "$checkpointer"
    check 'standby back' '^synchronous' eventually standby_state
}

check_commits_wait_for_the_record() {
    in_volume postgres-state 'chmod 555 .'
    signal postgres-standby STOP -1
    commit 4 >"$folder/commit" &
    check 'state not writable' '^1 2 3$' after_watcher_could_act commits
    in_volume postgres-state 'chmod 1777 .'
    check 'standby hangs' committed eventually cat "$folder/commit"
    check 'standby hangs' '^stale since' standby_state

    check 'standby hangs' '^0$' eventually query 'SELECT count(*) FROM pg_stat_replication'
    # More WAL than the primary keeps.
    for _ in 1 2 3 4 5 6 7 8; do query 'SELECT txid_current(), pg_switch_wal(); CHECKPOINT' >/dev/null; done
    check 'standby far behind' lost query 'SELECT wal_status FROM pg_replication_slots'
    signal postgres-standby CONT -1
    check 'standby far behind' '^synchronous' eventually standby_state
}

check_failover() {
    check failover-db committed commit 5
    lose postgres postgres >/dev/null
    compose up --detach --no-deps postgres 2>/dev/null
    check 'no empty primary' 'data is lost' eventually log_of postgres
    check failover-db 'a standby that follows it' make failover-db
    check failover-db '^1 2 3 4 5$' commits

    crash postgres
    in_volume postgres-state 'rm standby-state'
    check 'state lost' 'unknown state' refuses make failover-db
    ACCEPT_LOSS=true check 'state lost' 'a standby that follows it' make failover-db

    crash postgres-standby
    check 'stale standby' committed commit 6
    lose postgres postgres >/dev/null
    revive postgres-standby
    check 'stale standby' 'is stale since' refuses make failover-db
    check 'loss accepted' 'a standby that follows it' make failover-db ACCEPT_LOSS=true
    check 'loss accepted' '^1 2 3 4 5$' commits
}

step_postgres() {
    local -x POSTGRES_MAX_SLOT_WAL=64MB
    check postgres postgres create_postgres
    check postgres '^synchronous' eventually standby_state
    query 'CREATE TABLE commits (id int PRIMARY KEY)'
    check postgres committed commit 1
    check_commits_without_standby
    check_commits_wait_for_the_record
    check_failover
    check clean 'emov' make clean
}
