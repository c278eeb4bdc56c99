# shellcheck shell=bash
# The steps of test-provision that cause faults while the clients of deploy/probe use every function.

: "${here:?}" "${folder:?}" "${site:?}"

probe() { PROBE_HOSTS_FILE=$folder/names "$here/../probe" "$folder/probe" "$@"; }
# health ADDRESS:PORT: prints a process's health, and fails unless it is serving.
health() { on operator curl --silent --show-error --fail --max-time 5 "http://$1/health"; }

# Senders deliver only to public addresses. 3ffe::/16 counts as public but is assigned to nobody, and the test's network
# has no route out.
connect_sender() {
    local address
    address=$(address_of "$1")
    on "$1" ip address add "3ffe::${address##*.}/64" dev eth0 nodad
}
# Makes the senders find and trust the receiver of webhooks, and trust the authority of the public certificate.
prepare_receiver() {
    local name sender
    ip address add 3ffe::9/64 dev lan nodad
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -noenc -subj /CN=hooks.test \
        -addext subjectAltName=DNS:hooks.test -keyout "$folder/hooks.key" -out "$folder/hooks.pem" 2>>"$folder/log"
    on operator cat /srv/pebble-root.pem >"$folder/root.pem"
    for name in hooks root; do
        keytool -importcert -noprompt -alias $name -file "$folder/$name.pem" -keystore "$folder/authorities.p12" \
            -storepass public 2>>"$folder/log"
    done
    for sender in sender1 sender2; do
        on $sender sh -c 'cat >/etc/ssl/authorities.p12; echo 3ffe::9 hooks.test >>/etc/hosts' <"$folder/authorities.p12"
        connect_sender $sender
    done
}

active_ledger() {
    local i
    for i in 2 3; do
        ! health "10.77.0.$i:9061" | grep '"role":"ACTIVE".*walletAddresses' || return 0
    done
    return 1
}

# The manual's drill for hosts, with the installed package.
live_drill() {
    wait_for 120 "a process or a replica is missing" redundant
    admin create-account 9000
    admin deposit 9000 USD 10 --id drill-funds
    admin api-key 9000 '>drill.key'
    on operator sh -c 'cat >/srv/drill.pem; echo 10.77.0.2 exchange.test >>/etc/hosts' <"$folder/tls.pem"
    run operator "$site/exchange drill live --url https://exchange.test --ca-file /srv/drill.pem --key-file drill.key \
        --market DEC/USD --price 1 --duration 10s --report drill.html \
        --fault 'ssh root@\$LEADER_HOST systemctl kill --signal=KILL exchange@node'"
    said 'FIGURE drill.live.lost 0'
    step "the live drill has passed across the death of the leader"
}

start_clients() {
    mkdir -p "$folder/probe"
    printf '10.77.0.%s exchange.test\n' 1 2 3 >"$folder/names"
    cat >"$folder/exchange" <<END
#!/bin/sh
exec nsenter --target $(cat "$folder/operator.pid") --all env --ignore-environment PATH=/usr/bin:/bin $site/exchange "\$@"
END
    chmod +x "$folder/exchange"
    wait_for 60 "no ledger adapter is active" active_ledger
    active_ledger | probe fund http://10.77.0.9:8545 >>"$folder/log"
    probe start --url https://exchange.test --trust "$folder/tls.pem" --exchange "$folder/exchange" \
        --chain http://10.77.0.9:8545 --mail 10.77.0.9:2525 --webhook-url https://hooks.test:8443/in \
        --webhook-listen 0.0.0.0:8443 --webhook-cert "$folder/hooks.pem" --webhook-key "$folder/hooks.key" ||
        fail "the clients did not start"
    probe begin no-fault
    probe end || fail "a function does not work"
    step "clients use every function"
}

workers() {
    local i
    for i in 1 2 3; do on "host$i" pgrep --newest --uid haproxy; done
}

renewal() {
    local i before
    before=$(workers)
    probe begin renewal
    run operator 'certbot renew --force-renewal --no-random-sleep-on-renew'
    for i in 1 2 3; do
        run operator "[ \"\$(openssl s_client -connect 10.77.0.$i:443 </dev/null | openssl x509)\" = \
            \"\$(openssl x509 -in /etc/letsencrypt/live/exchange/cert.pem)\" ]"
    done
    # After a reload, an old worker might close its sessions only after this window.
    [ "$(workers)" = "$before" ] || fail "the renewal has reloaded a load balancer"
    probe end | tee "$folder/figures" || fail "a function does not work after the renewal"
    grep --quiet 'dropped_sessions 0 ' "$folder/figures" || fail "the renewal has dropped a session"
    step "certbot has renewed the public certificate, and no session was dropped"
}

sentinel() { on host2 redis-cli --tls --cacert /etc/ssl/certs/exchange-ca.pem -p 26379 sentinel "$@" exchange; }
# Whether every process and replica is back, so that any machine may be lost.
redundant() {
    local endpoint
    for endpoint in 1:{9006,9041,9051,9081} 2:{9016,9041,9061,9081} 3:{9026,9041,9051,9061} 4:9091 {5,6}:9111 20:11082; do
        health "10.77.0.$endpoint" >/dev/null || return
    done
    [ "$(on host2 curl --silent --insecure --max-time 5 https://10.77.0.2:8008/cluster | grep -o sync_standby | wc -l)" = 2 ] &&
        sentinel ckquorum | grep '^OK 3 ' &&
        sentinel replicas | paste - - | grep '^master-link-status.ok'
}

# roles HOST: prints the roles that another host would have to take over.
roles() {
    local address
    [[ $1 = host* ]] || return 0
    address=$(address_of "$1")
    [[ $(health "$address:90$((${address##*.} - 1))6") != *'"role":"LEADER"'* ]] || printf ", the cluster's leader"
    ! answers "$1" f 'SELECT pg_is_in_recovery()' || printf ", PostgreSQL's primary"
    [[ $(sentinel get-master-addr-by-name) != "$address"* ]] || printf ", Redis' master"
    [[ $(health "$address:9061") != *'"role":"ACTIVE"'* ]] || printf ", the active ledger adapter"
}

# power_loss HOST [FUNCTION]: everything except FUNCTION must resume while the host is off, and everything once it is on.
power_loss() {
    local host=$1
    shift
    step "cutting the power of $host$(roles "$host" 2>/dev/null)"
    probe begin "$host-off"
    power_off "$host"
    probe end "$@" || fail "a function did not resume without $host"
    probe begin "$host-on"
    power_on "$host"
    [[ $host != sender* ]] || connect_sender "$host"
    wait_for 300 "$host did not rejoin" redundant
    probe end || fail "a function did not resume after the return of $host"
}

# A role stays on its host until that host's turn, so each role is lost at least once.
power_losses() {
    local host
    wait_for 120 "a process or a replica is missing" redundant
    for host in host1 host2 host3 sender1 sender2 operator; do power_loss $host; done
    power_loss vault withdrawal
    step "everything has resumed without a command"
}

audit() {
    probe finish || fail "the clients' records differ from the exchange's"
    run operator "$site/exchange reconcile"
    step "nothing was lost or doubled, and the ledger reconciles"
}
