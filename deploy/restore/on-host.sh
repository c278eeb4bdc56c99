# shellcheck shell=bash
# What a restore does on a host as root.

# node_folder NUMBER
node_folder() {
    local name folder
    # shellcheck source=deploy/settings.sh
    . /usr/share/exchange/settings.sh
    for name in hosts own node; do
        [ ! -e "/etc/exchange/$name.env" ] || export_settings "/etc/exchange/$name.env"
    done
    folder=${CLUSTER_DIR:-DATA_DIR/node-$1}
    cd /var/lib/exchange && realpath --canonicalize-missing "${folder/#DATA_DIR/${DATA_DIR:-.}}"
}

# Prints PostgreSQL's version, the unit that runs it, and its data folder.
describe_database() {
    local version data unit
    read -r version _ _ _ _ data _ < <(pg_lsclusters --no-header | awk '$2 == "main"')
    unit=postgresql@$version-main
    ! grep --quiet '^disabled.*Patroni' "/etc/postgresql/$version/main/start.conf" || unit=patroni
    # The folder may be a link to another disk, and the restored data belongs there.
    echo "$version $unit $(realpath --canonicalize-missing "$data")"
}

# hold_unit UNIT: neither a reboot nor 'provision' can start a masked unit on data that is half replaced.
hold_unit() {
    systemctl stop "$1"
    systemctl --quiet mask "$1"
}

# release_unit UNIT [always]: starts it if it is enabled. On a new host, 'provision' may not have got that far.
release_unit() {
    systemctl --quiet unmask "$1"
    if [ "${2:-}" = always ] || systemctl --quiet is-enabled "$1"; then
        systemctl start "$1"
    fi
}
