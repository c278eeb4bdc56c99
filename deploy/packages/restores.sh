# shellcheck shell=bash
# The steps of test-provision that restore the exchange, and replace the operator's machine.

: "${folder:?}" "${site:?}"

off_site=/var/lib/exchange/off-site

trade_count() { on host2 runuser -u postgres -- psql --dbname=exchange -At --command='SELECT count(*) FROM trades'; }
has_trades() { [ "$(trade_count)" = "$1" ]; }
# printed TEXT: checks the output of the last command.
printed() { grep --quiet --extended-regexp "$1" "$folder/output" || fail "the output lacks: $1"; }
serves() { curl --silent --fail --max-time 5 --cacert "$folder/tls.pem" --resolve "exchange.test:443:$1" https://exchange.test/health; }

# timeline HOST...: prints the timeline of the primary, and fails if none of these is that.
timeline() {
    local host
    for host; do
        ! on "$host" runuser -u postgres -- psql -At 2>/dev/null \
            --command="SELECT ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int" || return 0
    done
    return 1
}

# Sets 'backup', and 'trades' to the number in it.
back_up() {
    trades=$(trade_count)
    run operator 'exchange-backups backups --once; exchange-backups restore latest --check'
    backup=$(sed -n 's/^Backup //p' "$folder/output" | tail -n 1)
}

# Nodes that had kept their data would give the ledger the lost trade again.
trade_after_restore() {
    release_pause "$site/exchange"
    admin resume all --reason restore
    for i in 1 3; do wait_for 60 "host$i does not serve after the restore" serves "10.77.0.$i"; done
    trade 10.77.0.1 10.77.0.3
    run operator "$site/exchange reconcile"
    wait_for 60 "the ledger does not have the backup's trades and the new one" has_trades $((trades + 1))
    wait_for 300 "a process or a replica is missing after the restore" redundant
}

checked_restore() {
    local before
    back_up
    trade 10.77.0.1 10.77.0.3
    wait_for 60 "the ledger does not have the trade" has_trades $((trades + 1))
    before=$(majority)
    run operator "$site/restore $backup --check"
    printed '^  Trades: 1$'
    run operator "! $site/restore $backup"
    printed 'nothing was changed'
    run operator "! $site/restore $backup-missing --yes"
    printed 'Nothing was changed'
    [ "$(majority)" = "$before" ] || fail "a restore that was only checked, or refused, has stopped something"
    step "a restore that is only checked, or refused, stops nothing"
}

first_restore() {
    back_up
    trade 10.77.0.1 10.77.0.3
    wait_for 60 "the ledger does not have the trade" has_trades $((trades + 1))
    run operator "$site/restore $backup --yes"
    printed '^  Trades: 1$'
    answers host1 1024 'SHOW max_locks_per_transaction' || fail "the restored server runs with the recovery's settings"
    trade_after_restore
    step "nodes and database are restored, and customers trade"
}

# This backup contains the first restore's exchange_before_restore, and the ledger lags. The command is killed between
# the nodes and PostgreSQL, which then fails over to the timeline that the restored folder has.
second_restore() {
    local host old_timeline
    back_up
    for host in host2 host3; do run $host 'systemctl stop exchange@ledger'; done
    trade 10.77.0.1 10.77.0.3
    run operator "! setsid sh -c '$site/restore $backup --yes 2>&1 | { sed -u \"/stopping PostgreSQL/q\"; kill -KILL 0; }'"
    printed '^  Trade: 1$'
    printed 'stopping PostgreSQL'
    power_off host1
    wait_for 60 "PostgreSQL does not fail over" timeline host2 host3
    old_timeline=$(timeline host2 host3)
    power_on host1
    wait_for 120 "host1 does not boot" on operator ssh root@10.77.0.1 true
    # shellcheck disable=SC2016 # expanded on the host
    run host1 '[ "$(systemctl is-enabled exchange@node)" = masked ] && ! systemctl is-active exchange@node'
    run operator "! $site/restore latest --postgres-only --yes"
    printed 'is unfinished'
    run operator "$site/restore $backup"
    printed 'continuing restore'
    # The recovery begins one timeline, and Patroni another.
    (($(timeline host1) >= old_timeline + 2)) || fail "the restored server has reused timeline $old_timeline"
    trade_after_restore
    for host in host1 host2 host3; do
        # shellcheck disable=SC2016 # expanded on the host
        run $host 'for data in /var/lib/exchange/node-? /var/lib/postgresql/*/main; do
            [ "$(find "$data".before-restore-* -maxdepth 0 -not -empty | wc -l)" = 2 ]; done'
    done
    step "an interrupted second restore has listed what the ledger lacked, and both have kept the old data"
}

restore_postgres() {
    back_up
    trade 10.77.0.1 10.77.0.3
    run operator "$site/restore $backup --postgres-only --until end --yes"
    wait_for 60 "the restored ledger does not catch up" has_trades $((trades + 1))
    wait_for 300 "a process or a replica is missing after the restore" redundant
    step "PostgreSQL alone is restored, and has every trade"
}

# The test's certificate authority is lost with the operator's machine, which a real one would not be.
replace_pebble() {
    local sender
    start_pebble
    on operator cat /srv/pebble-root.pem >"$folder/root.pem"
    keytool -importcert -noprompt -alias new-root -file "$folder/root.pem" -keystore "$folder/authorities.p12" \
        -storepass public 2>>"$folder/log"
    for sender in sender1 sender2; do
        on $sender sh -c 'cat >/etc/ssl/authorities.p12; systemctl restart exchange@webhooks' <"$folder/authorities.p12"
    done
}

# Only what the manual says to keep elsewhere survives. Needs the step acme.
new_operator() {
    back_up
    run operator "systemctl stop exchange@backups; mv $off_site /srv/off-site"
    on operator sh -c "tar -c ~/.ssh/id_* /srv/off-site $site/exchange.yml $site/secrets $site/*.deb" \
        >"$folder/offline.tar" 2>>"$folder/log"
    power_off operator
    rm -rf "$folder/operator"
    trade 10.77.0.1 10.77.0.3

    boot_operator
    replace_pebble
    on operator tar -C / -x <"$folder/offline.tar"
    run operator "apt-get install --no-upgrade restic
        restic -r /srv/off-site -p $site/secrets/backups/backup.password restore latest --target /restored --tag exchange"
    provision
    trust /srv/pebble-root.pem
    wait_for 300 "the gate or another process is missing" redundant
    wait_for 60 "Prometheus does not reach every process" monitored 17
    trade 10.77.0.1 10.77.0.3
    run operator 'chown -R exchange /restored
        exchange-backups restore latest --backup-folder /restored/var/lib/exchange/backups --rehearse /var/lib/exchange/rehearsal'
    printed CLEAN
    wait_for 180 "no backup is made" backed_up
    step "a new operator's machine monitors, backs up, and reads the old one's off-site copy"
}
