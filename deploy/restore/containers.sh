# shellcheck shell=bash disable=SC2154
# A restore in containers. deploy/exchange sources this for its actions 'restore' and 'restore-db'.

# shellcheck source=deploy/restore/procedure.sh
. "$root/deploy/restore/procedure.sh"

scratch=/scratch/restoring
node_count=${#nodes[@]}

# with_volume VOLUME FOLDER COMMAND...: not through Compose, which does not always pass the end of its input on. Without a
# log, because the output may be a decrypted backup.
with_volume() {
    docker run --rm --label "$restore_label" --interactive --network=none --cap-drop=ALL --log-driver=none \
        --volume "$(volume "$1"):$2" --entrypoint="$3" "$(setting EXCHANGE_IMAGE exchange:latest)" "${@:4}"
}

in_scratch() { with_volume scratch /scratch "$@"; }

on_node() {
    with_volume "node-$1" /data bash -c "set -euo pipefail"$'\n'"$(<"$root/deploy/restore/folders.sh")"$'\n"$@"' \
        restore "$2" "/data/node-$1" "${@:3}"
}

exchange_restore() { compose run --rm --label "$restore_label" --no-deps -T restore "$@"; }

service_container() {
    containers --quiet --filter "label=com.docker.compose.service=$1" --filter label=com.docker.compose.oneoff=False
}

on_primary() { docker exec --interactive --env "PGUSER=$(setting POSTGRES_USER exchange)" "$(service_container postgres)" "$@"; }

primary_has_data() {
    [ -n "$(volume postgres)" ] && docker run --rm --network=none --volume "$(volume postgres):/primary:ro" \
        --entrypoint=test "$(postgres_image)" -s /primary/PG_VERSION
}

check_deployment() {
    remove_restore_containers
    require_image
    require_database_roles
    require_networks
    require_backups
    [ -n "${OPERATOR_KEY_FILE:-}" ] \
        || compose run --rm --no-deps -T --entrypoint test operator -e /data/secrets/operator.key \
        || fail "a restore needs the operator's key: if that is kept elsewhere, name its file by OPERATOR_KEY_FILE"
    # After 'down', the old database must run to tell what would be lost. One that does not start is no obstacle.
    if needs_old_database && primary_has_data; then
        compose up --detach --no-deps --no-recreate postgres
        (await_services postgres) || true
    fi
}

services_of() {
    case $1 in
        node) echo "${nodes[@]}" ;;
        gateway) echo api-gateway api-gateway-2 websocket-feed desk ;;
        accounts) echo accounts accounts-2 ;;
        market-data) echo md-publisher md-publisher-2 oms ;;
        ledger) echo decoin-ledger decoin-ledger-2 ;;
        vault | backups) ! "has_$1" || echo "$1" ;;
    esac
}

# The containers are not removed, because their labels say which Compose files made them.
stop_processes() {
    local process service
    for process; do
        for service in $(services_of "$process"); do service_container "$service"; done \
            | xargs --no-run-if-empty docker stop -t 30 >/dev/null
    done
}

start_processes() {
    local process
    local -a services=() names
    for process; do
        read -r -a names <<<"$(services_of "$process")"
        services+=("${names[@]}")
        [ "$process" != ledger ] || ! has_decoin || services+=(decoin-gate)
        # The ledger adapters need the development DeCoin node, unless there is another one.
        if [[ $process == ledger && -z ${production:-}$(setting DECOIN_NODE_URL '') ]]; then
            services+=(decoin-node)
        fi
    done
    compose up --detach --no-recreate "${services[@]}"
    await_services "${services[@]}"
}

start_remaining_processes() {
    compose up --detach --no-recreate
    limit_processes
    list_optional_targets
    await_healthy
}

grant_roles() { require_roles; }

# The volume 'scratch' is next to the live data already.
stage_database_files() { :; }

# replace_database_files ID
replace_database_files() {
    compose stop postgres postgres-standby
    compose up --no-start --no-deps postgres postgres-standby
    docker run --rm --label "$restore_label" --network=none --entrypoint=bash \
        --user=root --cap-drop=ALL --cap-add={CHOWN,DAC_OVERRIDE,FOWNER} \
        --volume "$(volume postgres):/primary" --volume "$(volume postgres-standby):/standby" \
        --volume "$(volume scratch):/scratch" --volume "$root/deploy/postgres:/scripts:ro" \
        "$(postgres_image)" /scripts/install-restored.sh "$scratch/postgres" "$1" \
        || fail "fix the problem above and try again"
}

start_database() {
    compose up --detach --no-deps --no-recreate postgres
    await_services postgres
}

# The backup has the passwords of its time, so the standby can copy the primary only afterwards.
renew_passwords() {
    compose exec -T postgres bash /scripts/passwords.sh </dev/null
    compose up --detach --no-deps --no-recreate postgres-standby
}

# restore_database BACKUP [OPTION...]: only replaces the data of both servers, once the backup has been recovered.
restore_database() {
    [ $# -gt 0 ] || fail "name the backup: deploy/exchange restore-db latest|/backups/BACKUP [--until end|TIME]"
    require_failed_primary
    require_backups
    scratch=/scratch
    compose run --rm --no-deps -T --entrypoint rm restore -rf /scratch/postgres
    exchange_restore "$@" --postgres-to /scratch/postgres || fail "PostgreSQL's data is unchanged"
    replace_database_files "$(date --utc +%Y%m%d-%H%M%S)"
    in_scratch rm -r /scratch/postgres </dev/null
    start_database
    renew_passwords
    echo "PostgreSQL is restored, and its standby is copying it"
}
