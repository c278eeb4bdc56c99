# shellcheck shell=bash disable=SC2154
# Part of 'install': checks that the backups can be restored.

backups_pod=statefulset/$release-backups

require_confirmed_backup_key() {
    local key=$secrets/backups/backup.key
    is_enabled backups || has_bucket || return 0
    run_exchange backup-key --backup-key-file "$key" >/dev/null 2>&1 \
        || fail "no copy of the backup key is confirmed, so nothing was restarted. Copy $secrets offline, run" \
            "'exchange backup-key --backup-key-file $key --confirm COPY' with the copy of that file, and install again"
}

# Only the backups' pod has both pg_dump and the way to the server. The other checks are meant for hosts, and may fail.
preflight_backups() { kube exec "$backups_pod" -- start preflight backups 2>&1 || true; }

# Asks the pod that still runs. It says nothing about an image of another repository, which check_dumps tests later.
require_matching_pg_dump() {
    local image major
    is_enabled backups && ! has_bucket || return 0
    image=$(field "$backups_pod" '.spec.template.spec.containers[0].image')
    [[ -n $image && $manifests == *"image: ${image%:*}:"* ]] || return 0
    major=$(preflight_backups | sed -n 's/^[A-Z]* *PostgreSQL: version \([0-9]*\).*/\1/p')
    [ -n "$major" ] || return 0
    kube exec "$backups_pod" -- sh -c "[ -x /usr/lib/postgresql/$major/bin/pg_dump ] || pg_dump --version | grep -q ') $major'" \
        || fail "the exchange's image has no pg_dump $major, so every backup would fail. Nothing was restarted:" \
            "see 'exchange manual kubernetes#your-own-postgresql'"
}

check_dumps() {
    local report
    [ -n "$(field "$backups_pod" .metadata.name)" ] || return 0
    report=$(preflight_backups)
    if [[ $report == *"must have PostgreSQL's major version"* ]]; then
        fail "the exchange runs, but every backup will fail, because its image has no pg_dump of PostgreSQL's version:" \
            "see 'exchange manual kubernetes#your-own-postgresql'"
    elif ! grep --quiet '^OK *pg_dump:' <<<"$report"; then
        echo "Warning: backups may be unable to dump PostgreSQL:" \
            "kubectl -n $namespace exec $backups_pod -- start preflight backups" >&2
    fi
}
