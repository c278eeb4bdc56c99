#!/bin/bash
# A deployment for deploy/restore/procedure.sh that consists of folders in the current directory: 'node', 'postgres' and
# 'backup'. It kills itself at the operator's command KILL_AT, and the operator's command FAIL_AT fails.
set -euo pipefail

restores=$PWD/restores
scratch=$PWD/scratch
node_count=1

say() { echo "$*" >&2; }
fail() {
    say "$@"
    exit 1
}
setting() { echo "$2"; }

. "$RESTORE_SCRIPTS/procedure.sh"
. "$RESTORE_SCRIPTS/folders.sh"

# A folder's file 'sequence' says how far it has got.
exchange_restore() {
    case $2 in
        --check) printf 'Backup %s\n  journal up to sequence %s, complete\n' "$PWD/backup" "$(<backup/sequence)" ;;
        --postgres-to) cp -r backup "$3" ;;
        --member) cp -r backup "$5" ;;
        --compare-with-postgres) echo "PostgreSQL is at sequence $(<postgres/sequence), and has these records" ;;
        --save-ledger) [ "${FAIL_AT:-}" != "$2" ] && echo "${4:-}" >"$3" ;;
    esac
}

operator() {
    echo "$*" >>commands
    [ "$1" != "${KILL_AT:-}" ] || kill -KILL $$
    [ "$1" != "${FAIL_AT:-}" ]
}

read_journal() {
    if [ "$2" = dump ]; then
        echo "{\"event\":\"${LAST_EVENT:-Trade}\"}"
    else
        echo "member 0 from 1 to $(<"$1/sequence") position 0"
    fi
}

in_scratch() { "$@"; }
on_node() { "$2" "$PWD/node" "${@:3}"; }
on_primary() { cat >/dev/null; }
stage_database_files() { tar -C "$scratch/postgres" -c . | stage_folder "$PWD/postgres"; }
replace_database_files() { replace_folder "$PWD/postgres" "$1"; }

# A restore is named after its second, and real ones do not follow each other as closely as these.
date() {
    echo >>calls-of-date
    wc --lines <calls-of-date
}

for name in check_deployment stop_processes start_processes has_leader start_remaining_processes start_database \
    renew_passwords grant_roles; do
    eval "$name() { :; }"
done

restore_exchange "$@"
