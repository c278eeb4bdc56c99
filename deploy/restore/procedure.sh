# shellcheck shell=bash disable=SC2154
# The restore of a whole exchange: what happens in which order, wherever it runs. docs/operators/backup.md describes it.
#
# A deployment (./hosts or ./containers.sh) sets 'restores', the folder for the records, 'scratch' and 'node_count'. It
# defines say, fail, setting and these functions, each of which must be safe to repeat:
#   check_deployment                  fails unless the data can be replaced
#   exchange_restore ARGUMENT...      'exchange restore' with the backups' settings
#   operator ARGUMENT...              an operator's command
#   in_scratch COMMAND...             a command that can read and write in $scratch
#   on_node NUMBER FUNCTION ARGUMENT...   a function of folders.sh, for this node's folder
#   on_primary PROGRAM ARGUMENT...    one of PostgreSQL's clients, as the superuser
#   stop_processes, start_processes   take names such as 'ledger'. What is stopped stays so after a reboot
#   has_leader, start_remaining_processes
#   stage_database_files, replace_database_files ID, start_database, renew_passwords, grant_roles

# shellcheck source=deploy/restore/losses.sh
. "$(dirname "${BASH_SOURCE[0]}")/losses.sh"
# shellcheck source=deploy/restore/databases.sh
. "$(dirname "${BASH_SOURCE[0]}")/databases.sh"

restore_usage="usage: restore latest|BACKUP [OPTION...]
  --check           only check the backup and the machines, and list what would be lost
  --yes             do not ask for confirmation
  --postgres-only   leave the nodes as they are
  --until end|TIME  with --postgres-only: recover to the end of the archived WAL, or to this time
  --start-over      give up an unfinished restore in favour of this one
  --skip-adopt      finish a restore whose 'settlement adopt' has left something that you have done by hand"

read_restore_options() {
    requested='' until='' only_checks=false is_confirmed=false with_nodes=true starts_over=false skips_adopt=false
    while [ $# -gt 0 ]; do
        case $1 in
            --check) only_checks=true ;;
            --yes) is_confirmed=true ;;
            --postgres-only) with_nodes=false ;;
            --until=?*) until=${1#*=} ;;
            --until)
                [ -n "${2:-}" ] || fail "$restore_usage"
                until=$2
                shift
                ;;
            --start-over) starts_over=true ;;
            --skip-adopt) skips_adopt=true ;;
            -*) fail "$restore_usage" ;;
            *)
                [ -z "$requested" ] || fail "$restore_usage"
                requested=$1
                ;;
        esac
        shift
    done
    [[ $requested == latest || $requested == /* ]] || fail "name the backup by its absolute path. $restore_usage"
    [ -z "$until" ] || ! $with_nodes || fail "--until needs --postgres-only: the database must not be ahead of the nodes"
}

# await WHAT COMMAND...
await() {
    local what=$1
    local -i deadline=$((SECONDS + $(setting START_TIMEOUT_S 300)))
    shift
    until "$@"; do
        ((SECONDS < deadline)) || fail "gave up waiting for $what"
        sleep 1
    done
}

# write_durably FILE TEXT
write_durably() {
    echo "$2" >"$1.new"
    sync "$1.new"
    mv "$1.new" "$1"
    sync "$(dirname "$1")"
}

is_done() { [ -e "$record/done/$1" ]; }

# Whether this restore will read the database that it replaces.
needs_old_database() { [ -z "$first_scope" ] || ! is_done record_losses; }

# once STEP DESCRIPTION: runs a function, unless an earlier attempt at this restore has completed it.
once() {
    ! is_done "$1" || return 0
    say "$2"
    "$1"
    write_durably "$record/done/$1" "$(date --utc +%FT%TZ)"
}

# Sets 'backup' and 'backup_sequence'. From here on, a newer backup does not change what 'latest' means.
check_backup() {
    local report
    report=$(exchange_restore "$requested" --check --earlier-postgres) || fail "this backup cannot be restored. Nothing was changed"
    echo "$report"
    backup=$(sed -n 's/^Backup //p' <<<"$report")
    backup_sequence=$(sed -n 's/^  journal up to sequence \([0-9]*\),.*/\1/p' <<<"$report")
    [[ -n $backup && -n $backup_sequence ]] || fail "the check did not name the backup and its sequence"
}

confirm() {
    local answer
    ! $is_confirmed || return 0
    [ -t 3 ] || fail "nothing was changed. To restore without a terminal, add --yes"
    read -r -u 3 -p "Type 'restore' to stop the exchange's processes and replace the data: " answer || true
    [ "$answer" = restore ] || fail "nothing was changed"
}

scope() { if $with_nodes; then echo 'nodes and PostgreSQL'; else echo "PostgreSQL${until:+ until $until}"; fi; }

# Prints the records of the unfinished restore and of those that were given up before it, if they list any losses.
records_of_unfinished() {
    [ -n "$first_scope" ] || return 0
    sed '/^$/d' "$record/given-up"
    [[ $first_scope != nodes* ]] || ! is_done record_losses || echo "$record"
}

# Such a restore may have replaced the data, in which case a later one no longer sees what the exchange had.
name_given_up_records() {
    [ -z "$given_up" ] || printf '%s\n' "More may have been lost by a restore that did not finish. See also:" "$given_up"
}

begin_restore() {
    restore_id=$(date --utc +%Y%m%d-%H%M%S)
    record=$restores/$restore_id
    mkdir "$record" "$record/done"
    write_durably "$record/given-up" "$given_up"
    write_durably "$record/request" "$(printf '%s\n' "$requested" "$backup" "$backup_sequence" "$(scope)")"
    # The restore that is given up must not be continued, since this one overwrites what it has prepared.
    [ ! -e "$restores/unfinished" ] || write_durably "$restores/unfinished" "$restore_id"
}

read_unfinished() {
    restore_id=$(<"$restores/unfinished")
    record=$restores/$restore_id
    { read -r first_requested && read -r backup && read -r backup_sequence && read -r first_scope; } <"$record/request"
}

continue_restore() {
    [[ ($requested == "$first_requested" || $requested == "$backup") && $(scope) == "$first_scope" ]] \
        || fail "the restore of $first_scope from $backup is unfinished: repeat its command, or add --start-over"
    given_up=$(<"$record/given-up")
    say "continuing restore $restore_id of $first_scope from $backup"
}

prepare_database() {
    in_scratch rm -rf "$scratch/postgres"
    exchange_restore "$backup" --postgres-to "$scratch/postgres" ${until:+--until "$until"} >/dev/null
    if in_scratch test -f "$scratch/postgres"; then
        write_durably "$record/method" dump
    else
        write_durably "$record/method" files
        stage_database_files
    fi
}

# Decrypts and recovers the backup, and copies it next to the live data. Most failures, such as a lack of space, thus
# come while the exchange is still untouched.
prepare_data() {
    local -i node
    in_scratch rm -rf "$scratch"
    in_scratch mkdir --mode=700 "$scratch"
    prepare_database
    $with_nodes || return 0
    exchange_restore "$backup" --member 0 --node-dir "$scratch/node" >/dev/null
    for ((node = 0; node < node_count; node++)); do
        in_scratch tar -C "$scratch/node" --sparse -c . | on_node "$node" stage_folder
    done
}

has_dump() { [ "$(<"$record/method")" = dump ]; }

stop_exchange() {
    say "stopping the processes"
    if $with_nodes; then
        stop_processes gateway accounts backups vault market-data ledger node
    else
        stop_processes accounts backups ledger
    fi
}

# The exchange has been running since the list that the operator has confirmed.
record_losses() {
    in_scratch rm -f "$scratch/ledger.sql"
    if $with_nodes; then
        list_losses "$record"
        exchange_restore "$backup" --save-ledger "$scratch/ledger.sql" ${is_incomplete:+--incomplete}
    elif ! exchange_restore "$backup" --save-ledger "$scratch/ledger.sql"; then
        echo "WARNING: the old database cannot be read, so passwords, second factors and withdrawal addresses that" \
            "were replaced after the backup will work again." | tee "$record/warnings.txt"
        return 0
    fi
    in_scratch cat "$scratch/ledger.sql" >"$record/ledger.new"
    sync "$record"/*
    mv "$record/ledger.new" "$record/ledger.sql"
}

replace_data() {
    local -i node
    # A dump comes first, so that nothing is replaced if the server cannot load it.
    if has_dump; then
        start_database
        replace_database "$(setting POSTGRES_DB exchange)" load_dump
    fi
    if $with_nodes; then
        for ((node = 0; node < node_count; node++)); do on_node "$node" replace_folder "$restore_id"; done
    fi
    has_dump || replace_database_files "$restore_id"
}

load_previous_ledgers() {
    local -a saved=("$restores"/*/ledger.sql)
    [ ! -e "${saved[0]}" ] || replace_database exchange_before_restore load_ledgers
}

# A customer who was paid after the backup has that money again until 'adopt' takes it back.
halt_markets() { operator admin halt all --reason restore; }

adopt_payments() {
    $skips_adopt || operator settlement adopt | tee "$record/adopt.txt" \
        || fail "do what 'settlement adopt' says. If you do it in another way, or not at all, add --skip-adopt afterwards"
}

# Starting is repeated in each attempt, because a machine may have been restarted since the last one.
start_exchange() {
    say "starting PostgreSQL"
    start_database
    renew_passwords
    once load_previous_ledgers "loading the changes of the old ledger"
    if $with_nodes; then
        say "starting the nodes"
        start_processes node
        # A node counts as healthy while it replays its log, which can take longer than an operator's command waits.
        await "the nodes to elect a leader" has_leader
        # The other commands refuse an exchange that is too old to serve. The backup itself is the way back.
        operator upgrade --yes --have-backup
        once halt_markets "halting all markets"
        # The backup knows only the keys of its time.
        grant_roles
    fi
    say "starting the ledger adapters"
    start_processes vault ledger
    once adopt_payments "repairing what was paid and revoked after the backup"
    # Before that, revoked keys would work, and new customers would get the numbers and deposit addresses of lost ones.
    say "starting the other processes"
    start_remaining_processes
}

finish_restore() {
    local is_clean=true
    in_scratch rm -rf "$scratch"
    # This can take long, and to repeat an interrupted command must not begin another restore.
    operator reconcile || is_clean=false
    rm "$restores/unfinished"
    sync "$restores"
    trap - EXIT
    echo "Restored $(scope) from $backup. The old data is kept under names that end in $restore_id."
    if $with_nodes; then
        echo "Tell the customers what is lost: see $record."
        name_given_up_records
        echo "All open orders are cancelled. All markets are halted until the operator's command 'admin resume all'."
        echo "Nothing is paid until two operators release the pause that 'admin held list' shows."
    fi
    [ ! -s "$record/warnings.txt" ] || cat "$record/warnings.txt"
    $is_clean || fail "the restore is complete, but its reconciliation is not clean: see 'exchange manual reconciliation'"
}

# restore_exchange ARGUMENT...: the command.
restore_exchange() {
    read_restore_options "$@"
    # Only the confirmation may read the terminal. SSH and Compose would swallow what is typed.
    exec 3<&0 </dev/null
    install --directory --mode=700 "$restores"
    exec 8>"$restores/lock"
    flock --nonblock 8 || fail "another restore is running"
    [ -z "${OPERATOR_KEY_FILE:-}" ] || [ -r "$OPERATOR_KEY_FILE" ] \
        || fail "a restore needs the operator's key, but OPERATOR_KEY_FILE=$OPERATOR_KEY_FILE cannot be read"
    first_scope=
    [ ! -e "$restores/unfinished" ] || read_unfinished
    check_deployment
    # The records have personal data. An image that the check has built must be readable by its user.
    umask 077

    if [ -n "$first_scope" ] && ! $starts_over && ! $only_checks; then
        continue_restore
    else
        ! $skips_adopt || fail "--skip-adopt only continues an unfinished restore"
        if [[ $first_scope == nodes* ]] && ! $with_nodes; then
            fail "an unfinished restore may have changed the nodes, so --postgres-only cannot take its place"
        fi
        check_backup
        given_up=$(records_of_unfinished)
        if $with_nodes; then
            list_losses "$restores/check"
            name_given_up_records
            echo "If the backup's encoding version is below 13, the restored data is upgraded to 13. The backup stays as it is."
        else
            echo "The ledger catches up from the journal. Later changes to log-ins, address books and webhooks are lost."
            echo "Log-ins that have changed are locked if the old database can still be read."
        fi
        ! $only_checks || return 0
        confirm
        begin_restore
    fi

    trap 'say "the restore is unfinished: run the same command again, without --start-over"' EXIT
    once prepare_data "preparing the restored data beside the old"
    # No earlier, because a restore is continued without asking: one that has changed nothing must not lie in wait.
    write_durably "$restores/unfinished" "$restore_id"
    is_done replace_data || stop_exchange
    is_done replace_data || once record_losses "listing what is lost"
    once replace_data "replacing the data"
    start_exchange
    finish_restore
}
