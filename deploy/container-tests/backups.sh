# shellcheck shell=bash disable=SC2154
# The steps 'dumps', 'backup', 'restore' and 'recovery' of test-containers, which follow the manual.

# complete_backup FOLDER: names a backup that has both a node's files and a restore point.
complete_backup() {
    local point
    for point in "$1"/backup-*.restore-point; do
        [ ! -d "${point%.*}" ] || echo "${point%.*}"
    done
}

restore() { "$root/deploy/exchange" restore "$@"; }

# Runs the commands that 'adopt' prints. They include the role of the operators' page, if 'renewal' has granted it.
repeat_lost_changes() {
    "$root/deploy/exchange" operator settlement adopt --dry-run >"$folder/adopt"
    sed -n "s#^exchange admin #'$root/deploy/exchange' operator admin #p" "$folder/adopt" >"$folder/repeat"
    bash -ex "$folder/repeat"
}

# Kills a restore, with all that it has started, once it has begun to replace the data.
interrupt_restore() {
    local pid
    setsid "$root/deploy/exchange" restore latest --yes >"$folder/interrupted" 2>&1 &
    pid=$!
    until grep --quiet 'replacing the data' "$folder/interrupted"; do
        kill -0 "$pid" || { cat "$folder/interrupted" && return 1; }
        sleep 0.2
    done
    kill -KILL -- "-$pid"
    wait "$pid"
    cat "$folder/interrupted"
}

# A kill between the two halves of 'docker run' leaves such a container, which holds its volume.
abandon_container() {
    docker create --label "exchange.restore=$COMPOSE_PROJECT_NAME" --volume "${COMPOSE_PROJECT_NAME}_scratch:/scratch" \
        "${EXCHANGE_IMAGE:-exchange:latest}" >/dev/null
}
users_of_scratch() { docker ps --all --quiet --filter "volume=${COMPOSE_PROJECT_NAME}_scratch" | wc --lines; }

release_pause() {
    local item name
    item=$("$root/deploy/exchange" operator admin held list | sed -n 's/^Item \([0-9]*\): pause .*/\1/p')
    for name in ann ben; do SUDO_USER=$name "$root/deploy/exchange" operator admin held release "$item"; done
}

# trade NAME: releases the payments, opens the markets again, and trades.
trade() {
    check "$1" 'is released' release_pause
    check "$1" 'is open' "$root/deploy/exchange" operator admin resume all --reason restore
    check "$1" '"status":"new"' order 1001 sell 100
    check "$1" '"status":"filled"' order 1002 buy 100
}

# kept_nodes: counts the folders that restores have left beside the first node's.
kept_nodes() { compose run --rm --no-deps -T --entrypoint sh restore -c 'ls -d /nodes/0/node-0.before-restore-* | wc -l'; }

rename_backup_secret() { compose run --rm --no-deps -T --entrypoint mv secrets "/secrets/backups/$1" "/secrets/backups/$2"; }

step_dumps() {
    local -x BACKUP_FOLDER=$folder/dumps BACKUP_POSTGRES=dump
    install --directory --mode=777 "$BACKUP_FOLDER"
    check dumps 'leader' make up
    check dumps 'Z\.postgres\.gz\.enc$' eventually ls "$BACKUP_FOLDER"
    check dumps 'Z$' eventually ls "$BACKUP_FOLDER"
    check dumps 'complete and unchanged' compose run --rm -T restore latest --check
    check dumps 'Restored nodes and PostgreSQL' restore latest --yes
    check dumps 'trades: [1-9]' sql
    trade dumps
    compose rm --stop --force backups
    rename_backup_secret backup.key kept.key
    check dumps 'has encrypted backups' refuses make up
    rename_backup_secret kept.key backup.key
}

step_backup() {
    install --directory --mode=777 "$folder/development" "$folder/offline"
    echo "BACKUP_FOLDER=$folder/development" >>"$EXCHANGE_ENV_FILE"
    check backup '^backup-repository postgres postgres-standby$' renews
    check backup 'development/backup-' eventually complete_backup "$folder/development"
    check backup 'backup.key' manual containers.md backup.password 's/tar -x/tar -xv/'
    # Only the archived WAL has this table.
    query 'CREATE TABLE commits AS SELECT 1 AS id'
    check rehearsal 'CLEAN' manual containers.md 'backups --once'
}

step_restore() {
    local -i kept
    kept=$(kept_nodes 2>/dev/null)
    # No scheduled backup may follow these changes, which the restored exchange must have forgotten.
    compose stop backups 2>/dev/null
    check 'after backup' 'committed' commit 2
    check 'after backup' 'credited' deposit
    check 'after backup' 'completed' withdraw
    check 'after backup' 'USD' "$root/deploy/exchange" operator admin deposit 1001 USD 7 --id lost-wire
    check restore-db 'is healthy' refuses "$root/deploy/exchange" restore-db latest
    check restore 'Withdrawals requested.*: [1-9]' restore latest --check
    check restore 'nothing was changed' refuses restore latest
    check down 'emov' make down
    check status 'no exchange runs' refuses make status
    check restore 'These changes are lost' refuses manual containers.md 'restore latest' \
        '/--check/d; /resume all/d; s/latest/& --yes/'
    check restore 'deposit 1001 USD 7 --id=lost-wire' repeat_lost_changes
    check restore 'Settlement has resumed' restore latest
    check restore '^1$' commits
    trade restore
    check restore 'credited' deposit
    check restore 'completed' withdraw
    check restore '^synchronous' eventually standby_state
    check 'backup after restore' 'CLEAN' manual containers.md 'backups --once'

    # This backup contains the first restore's exchange_before_restore. The ledger lags, and the command is killed halfway.
    compose stop backups decoin-ledger decoin-ledger-2 2>/dev/null
    check 'second restore' '"status":"new"' order 1001 sell 104
    check 'second restore' 'which only the nodes have' interrupt_restore
    check 'second restore' 'is unfinished' refuses make up
    abandon_container
    check 'second restore' '^[1-9]' users_of_scratch
    check 'second restore' 'continuing restore' restore latest
    check 'second restore' '^0$' users_of_scratch
    check 'second restore' "^$((kept + 2))\$" kept_nodes
    trade 'second restore'
    check 'second restore' 'completed' withdraw
    check 'second restore' '^synchronous' eventually standby_state
    check 'backup after second restore' 'CLEAN' manual containers.md 'backups --once'
}

# The primary's data is lost while the standby is stale, so only the archived WAL has the last commit.
step_recovery() {
    local segment
    query 'DROP DATABASE IF EXISTS exchange_before_restore'
    crash postgres-standby
    check recovery 'committed' commit 3
    segment=$(query 'SELECT pg_walfile_name(pg_switch_wal())')
    check recovery '^t$' eventually query "SELECT last_archived_wal >= '$segment' FROM pg_stat_archiver"
    lose postgres postgres >/dev/null
    check 'stale standby' 'is stale since' refuses make failover-db
    compose stop decoin-ledger decoin-ledger-2 2>/dev/null
    check recovery 'PostgreSQL is restored' "$root/deploy/exchange" restore-db latest --until end
    check recovery '^1 3$' commits
    check recovery 'leader' make up
    check recovery 'Settlement has resumed' "$root/deploy/exchange" operator settlement adopt
    check recovery 'CLEAN' "$root/deploy/exchange" operator reconcile
    check recovery 'completed' withdraw
    check recovery '^synchronous' eventually standby_state
}
