# shellcheck shell=bash
# What the installers for containers and Kubernetes do about old builds and old data: see docs/operators/upgrade.md.
#
# An installer defines fail, and these functions:
#   node_reports           prints a line for each node: its name, and its /health if it responds
#   operator ARGUMENT...   an operator's command

lowest_served_version=13
# A build is recognised by the newest encoding version that it knows, which is 13 for 0.6.0.
own_version=14

# version_in_use REPORTS: prints the highest, because a node that is replaying its log reports a lower one.
version_in_use() {
    sed -n 's/.*"encodingVersion" *: *\([0-9][0-9]*\).*/\1/p' <<<"$1" | sort -n | tail -n 1
}

# Whether a node says that the exchange is at a version at which it serves.
has_served_version() {
    local version
    version=$(version_in_use "$(node_reports)")
    ((${version:-0} >= lowest_served_version))
}

# Whether the upgrade of the data is also complete. Its last step is a snapshot.
is_upgraded() {
    local oldest
    oldest=$(node_reports | sed -n 's/.*"snapshotEncodingVersion" *: *\([0-9][0-9]*\).*/\1/p' | sort -n | sed -n 1p)
    ((${oldest:-lowest_served_version} >= lowest_served_version)) && has_served_version
}

# require_upgrade_window HOW_TO_STOP: a node that does not respond is not taken for an old one.
require_upgrade_window() {
    local reports version name health known='"knownEncodingVersion" *: *([0-9]+)'
    reports=$(node_reports)
    version=$(version_in_use "$reports")
    while read -r name health; do
        [[ $health =~ $known ]] || continue
        if ((BASH_REMATCH[1] < lowest_served_version)); then
            fail "$name is too old to run beside this build, so nothing was changed. A rolling upgrade starts from" \
                "0.6.0. $1, or upgrade to 0.6.0 first: see 'exchange manual upgrade#older-builds'"
        elif ((BASH_REMATCH[1] < own_version && ${version:-0} < lowest_served_version)); then
            fail "a rolling upgrade needs encoding version $lowest_served_version, but the exchange is at" \
                "${version:-an unknown one}, so nothing was changed. $1, or first run" \
                "'admin encoding-version $lowest_served_version' with the old build:" \
                "see 'exchange manual upgrade#older-builds'"
        fi
    done <<<"$reports"
}

confirm_upgrade() {
    local answer
    [ "${CONFIRM_UPGRADE:-}" != true ] || return 0
    [ -t 0 ] || fail "the data must be upgraded, and afterwards only a backup leads back. No data was changed." \
        "Repeat this command at a terminal, or with CONFIRM_UPGRADE=true"
    read -r -p "Only a backup leads back. Type 'upgrade' to upgrade the exchange's data: " answer || true
    [ "$answer" = upgrade ] || fail "no data was changed. To upgrade it, repeat this command"
}

# upgrade_production_data SECONDS OPERATORS_COMMAND: waits that long for PostgreSQL and for a first backup. The nodes and
# the backup service must have been started.
upgrade_production_data() {
    local -i deadline=$((SECONDS + $1)) status
    local report previous=
    while :; do
        status=0
        report=$(operator upgrade --check 2>&1 </dev/null) || status=$?
        ((status != 0)) || return 0
        [ "$report" = "$previous" ] || echo "$report"
        previous=$report
        ((status != 3)) || break
        ((SECONDS < deadline)) || fail "the data cannot be upgraded yet, and none was changed. Solve the problem above," \
            "and repeat this command. If you have a backup that the backup service does not show, first run" \
            "'$2 upgrade --yes --have-backup'"
        sleep 2
    done
    # A new exchange's set-up runs meanwhile. Between its version and its limits, it looks like an unfinished upgrade.
    ! is_upgraded || return 0
    confirm_upgrade
    operator upgrade --yes </dev/null || fail "the upgrade of the data is unfinished: repeat this command"
}
