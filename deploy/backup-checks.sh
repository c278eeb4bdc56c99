# shellcheck shell=bash disable=SC2154
# Part of deploy/exchange: what backups need, checked before any container is restarted.

# with_backup_secrets PROGRAM ARGUMENT...: not through Compose, which does not always pass the end of its input on.
with_backup_secrets() {
    docker run --rm --interactive --network=none --cap-drop=ALL --log-driver=none \
        --volume "$(volume backups-secrets):/data/secrets" --entrypoint="$1" \
        "$(setting EXCHANGE_IMAGE exchange:latest)" "${@:2}"
}

# A deployment that has never had a key makes dumps. The default method would restart its PostgreSQL unasked.
require_backup_method() {
    has_backups && [ -z "$(setting BACKUP_POSTGRES '')" ] && [ -n "$(volume backups-secrets)" ] || return 0
    with_backup_secrets sh -c 'cd secrets && { [ -e backup.key ] || [ -d pgbackrest ] || ! ls | grep -q .; }' </dev/null \
        || fail "the backups have no key, so nothing was restarted. Set BACKUP_POSTGRES to dump or pgbackrest in $settings," \
            "and run 'make -f Makefile.exchange secrets': see 'exchange manual upgrade#backups-without-a-key'"
}

# make_secrets ARGUMENT...: runs the service 'secrets'. It sees the backups, so that it does not replace their lost key.
make_secrets() {
    local folder
    local -a options=()
    require_backup_method
    if has_backups && folder=$(cd "$root" && realpath --quiet --canonicalize-existing "$(setting BACKUP_FOLDER '')"); then
        options=(--volume "$folder:/backups:ro" -e BACKUP_FOLDER=/backups)
    fi
    compose run --rm --no-deps -T "${options[@]}" secrets "$@"
}

require_backup_key() {
    require_backup_method
    compose run --rm --no-deps -T --entrypoint test restore -s /data/secrets/backup.key \
        || fail "the backups have no key, so nothing was restarted: bring its copy back or, if there has never been one," \
            "run 'make -f Makefile.exchange secrets'"
}

# major_version IMAGE PROGRAM: prints the major version of one of PostgreSQL's programs in that image.
major_version() {
    docker run --rm --network=none --entrypoint="$2" "$1" --version | sed -n 's/^[^)]*) \([0-9]*\).*/\1/p'
}

require_matching_pg_dump() {
    local image major
    image=$(setting EXCHANGE_IMAGE exchange:latest)
    major=$(major_version "$(postgres_image)" postgres)
    [ "$(major_version "$image" pg_dump)" = "$major" ] \
        || docker run --rm --network=none --entrypoint=test "$image" -x "/usr/lib/postgresql/$major/bin/pg_dump" \
        || fail "EXCHANGE_IMAGE has no pg_dump $major for POSTGRES_IMAGE, so every backup would fail. Nothing was" \
            "restarted. Name an image that adds the package postgresql-$major to the exchange's"
}

# A restore does not ask for these, because it needs neither.
require_restorable_backups() {
    has_backups || return 0
    has_pgbackrest || require_matching_pg_dump
    [ -z "${production:-}" ] || with_backup_secrets exchange backup-key </dev/null >/dev/null 2>&1 \
        || fail "no copy of the backup key is confirmed, so nothing was restarted. Copy the key as" \
            "'exchange manual containers#backup-and-restore' says, and run 'deploy/exchange confirm-backup-key COPY'"
}

# confirm_backup_key COPY
confirm_backup_key() {
    [ -r "${1:-}" ] || fail "name the key's copy: deploy/exchange confirm-backup-key /media/offline/backup.key"
    [ -n "$(volume backups-secrets)" ] || fail "there is no key yet: run 'make -f Makefile.exchange secrets'"
    with_backup_secrets exchange backup-key --confirm - <"$1"
}
