# shellcheck shell=bash disable=SC2154
# PostgreSQL's part of a restore on hosts: three servers under Patroni, or a pair that was set up by hand. The first host
# gets the restored data, and the others copy it from there.

declare -A database_folder=() database_unit=()
IFS=, read -r -a database_hosts <<<"$(setting POSTGRES_HOST '' | sed 's/:[0-9]*//g')"

check_database_hosts() {
    local host description
    for host in "${database_hosts[@]}"; do
        description=$(on "$host" root describe_database) || fail "$host does not answer, or has no PostgreSQL"
        read -r database_version "database_unit[$host]" "database_folder[$host]" <<<"$description"
        on "$host" postgres check_folder "${database_folder[$host]}"
    done
    ! uses_patroni || patronictl list >/dev/null || fail "etcd does not answer: see 'exchange manual postgres-failover#repairs'"
}

uses_patroni() { [ "${database_unit[${database_hosts[0]}]}" = patroni ]; }

# It would wait for etcd without a limit.
patronictl() { on "${database_hosts[0]}" root timeout 60 patronictl -c /etc/patroni/config.yml "$@"; }

# Sets 'primary'.
find_primary() {
    for primary in "${database_hosts[@]}"; do
        [ "$(on "$primary" postgres psql -XAtc 'SELECT pg_is_in_recovery()' 2>/dev/null </dev/null)" != f ] || return 0
    done
    return 1
}

on_primary() { on "$primary" postgres "$@"; }

stage_database_files() {
    local host=${database_hosts[0]} data=$scratch/postgres timeline
    [ "$(in_scratch cat "$data/PG_VERSION")" = "$database_version" ] \
        || fail "the backup is not one of PostgreSQL $database_version, which the hosts have"
    # The settings of the backup's time would override today's.
    in_scratch rm -f "$data/patroni.dynamic.json"
    in_scratch sed -i '/^synchronous_standby_names/d' "$data/postgresql.auto.conf"
    in_scratch tar -C "$data" -c . | on "$host" postgres stage_folder "${database_folder[$host]}"
    for host in "${database_hosts[@]:1}"; do on "$host" postgres stage_empty_folder "${database_folder[$host]}"; done
    host=${database_hosts[0]}
    timeline=$(on "$host" postgres newest_timeline "${database_folder[$host]}.restored")
    write_durably "$record/timeline" "$timeline"
}

# Whether an old server has got as far as the timeline that the recovery has begun.
is_timeline_taken() {
    local host timeline
    for host in "${database_hosts[@]}"; do
        timeline=$(on "$host" postgres newest_timeline "${database_folder[$host]}") || fail "$host does not answer"
        [[ $timeline < $(<"$record/timeline") ]] || return 0
    done
    return 1
}

stop_database() {
    local host
    # The primary is the last, so that Patroni does not fail over.
    find_primary || true
    for host in "${database_hosts[@]}"; do
        [ "$host" = "$primary" ] || on "$host" root hold_unit "${database_unit[$host]}"
    done
    on "$primary" root hold_unit "${database_unit[$primary]}"
    # The archive would refuse the restored server's WAL, since it has other files of the same names.
    is_timeline_taken || return 0
    say "PostgreSQL has failed over meanwhile: recovering the backup again, on a new timeline"
    prepare_database
    ! is_timeline_taken || say "warning: the backup's repository lacks the last failover. If another repository has it," \
        "that one may refuse WAL from now on: start a new BACKUP_FOLDER then"
}

# It refuses for as long as the leader key of a Patroni that has crashed is valid.
forget_former_primary() { patronictl remove exchange <<<$'exchange\nYes I am aware' >/dev/null; }

replace_database_files() {
    local host
    once stop_database "stopping PostgreSQL"
    for host in "${database_hosts[@]}"; do on "$host" postgres replace_folder "${database_folder[$host]}" "$1"; done
    ! uses_patroni || await "etcd to forget the former primary" forget_former_primary
}

has_synchronous_standby() {
    find_primary && [ -n "$(on_primary psql -XAtc "SELECT 1 FROM pg_stat_replication WHERE sync_state = 'sync'")" ]
}

start_database() {
    local host
    local -a empty=()
    for host in "${database_hosts[@]}"; do
        if on "$host" root test -s "${database_folder[$host]}/PG_VERSION"; then
            on "$host" root release_unit "${database_unit[$host]}" always
        else
            empty+=("$host")
        fi
    done
    await "PostgreSQL to have a primary" find_primary
    for host in "${empty[@]}"; do
        if uses_patroni; then
            on "$host" root release_unit patroni always
        else
            on "$host" root systemctl --quiet unmask "${database_unit[$host]}"
            on "$host" root follow_primary "$primary"
        fi
    done
    if uses_patroni; then
        await "a standby to copy the primary" has_synchronous_standby
    elif ((${#database_hosts[@]} > 1)); then
        await "the standby to follow the primary" on "$primary" postgres is_followed
        on "$primary" postgres commit_with_standby
    fi
}

# The backup has the passwords of its time.
renew_passwords() {
    local secrets=/var/lib/exchange/secrets
    printf '%s\n' "$(<"$secrets/postgres.password")" "$(on "${node_hosts[0]}" root cat "$secrets/gateway.password")" \
        | on "$primary" root env SECOND_SITE=off bash -c "$(<"$deploy/provision/files/postgres-roles")" postgres-roles
}
