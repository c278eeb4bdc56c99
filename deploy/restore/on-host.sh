# shellcheck shell=bash
# What a restore does on a host, as root unless a function says otherwise.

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

# follow_primary HOST: without Patroni, makes this host's empty server a standby.
follow_primary() {
    local unit data tls=/etc/ssl/private/exchange.pem
    read -r _ unit data < <(describe_database)
    rm -rf "$data.copy"
    runuser -u postgres -- pg_basebackup --pgdata="$data.copy" --write-recovery-conf --checkpoint=fast --create-slot \
        --slot="standby_$(date +%s)" \
        --dbname="host=$1 user=standby sslmode=verify-full sslrootcert=/etc/ssl/certs/exchange-ca.pem sslcert=$tls sslkey=$tls"
    sed -i 's/user=standby/& application_name=standby/' "$data.copy/postgresql.auto.conf"
    systemctl stop "$unit"
    mv "$data" "$data.before-$(date +%Y%m%d-%H%M%S)"
    mv "$data.copy" "$data"
    systemctl start "$unit"
}

# These two run on a primary without Patroni, as postgres.
is_followed() {
    [ -n "$(psql -XAtc "SELECT 1 FROM pg_stat_replication WHERE application_name = 'standby' AND state = 'streaming'")" ]
}

commit_with_standby() {
    psql -Xq --set=ON_ERROR_STOP=1 -c "ALTER SYSTEM SET synchronous_standby_names = 'standby'" -c 'SELECT pg_reload_conf()' \
        -c "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active AND slot_name ^@ 'standby'" \
        >/dev/null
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
