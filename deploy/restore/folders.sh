# shellcheck shell=bash
# What a restore does with a data folder. These functions run where the folder is, as its owner, and take it as their
# first argument. Each may be interrupted at any point and repeated.

check_folder() {
    if mountpoint --quiet "$1" || [ ! -w "$(dirname "$1")" ]; then
        echo "$1 cannot be renamed: it must not be a mount point, and its owner must be able to write beside it" >&2
        return 1
    fi
}

# Creates an empty folder that will replace the live one.
stage_empty_folder() {
    rm -rf "$1.restored"
    mkdir --mode=700 "$1.restored"
}

# Unpacks the archive on standard input into the folder that will replace the live one.
stage_folder() {
    stage_empty_folder "$1"
    tar -C "$1.restored" -x --no-overwrite-dir
    sync --file-system "$1.restored"
}

# replace_folder FOLDER ID: puts the staged folder in place, and keeps the old one under a name that only this restore uses.
replace_folder() {
    local kept=$1.before-restore-$2
    if [ -d "$1.restored" ]; then
        if [ ! -e "$kept" ]; then
            # Lost data leaves an empty folder, by which a repetition knows that it has been here.
            mkdir -p "$1"
            mv --no-target-directory "$1" "$kept"
        fi
        mv --no-target-directory "$1.restored" "$1"
    elif [ ! -e "$kept" ]; then
        echo "$1.restored has disappeared: restore again with --start-over" >&2
        return 1
    fi
    sync --file-system "$1"
}

# Prints the highest timeline that a PostgreSQL server has begun or followed, or nothing for the first.
newest_timeline() {
    [ ! -d "$1/pg_wal" ] || find "$1/pg_wal/" -maxdepth 1 -name '*.history' -printf '%f\n' | sort | sed -n '$s/\..*//p'
}

# read_journal FOLDER ACTION OPTION...
read_journal() { EXCHANGE_ENV_FILE=/dev/null DATA_DIR=$(dirname "$1") exchange journal "${@:2}" --node-dir "$1"; }
