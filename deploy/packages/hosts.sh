# shellcheck shell=bash
# Hosts for tests: each has a copy of this machine's file system, a systemd and an address of its own, in a network that
# ends with the script that sources this.

# shellcheck source=deploy/packages/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

# As run_inside, with a place for the hosts' control groups.
run_with_hosts() {
    # Each systemd keeps account of its processes below this folder.
    groups=$(findmnt --noheadings --first-only --output TARGET --types cgroup2)$(sed -n 's/^0:://p' /proc/self/cgroup)
    export groups=${groups%/}/exchange-hosts.$$
    # shellcheck disable=SC2317,SC2329 # called at the end
    clean() {
        rm -rf "$folder"
        [ ! -d "$groups" ] || find "$groups" -depth -type d -exec rmdir {} +
    }
    run_inside "$@"
}

# The first process of each running host.
declare -A first=()
fail() {
    local host
    echo "FAILED  $*" >&2
    tail -n 40 "$folder/log" >&2
    for host in "${!first[@]}"; do
        echo "== $host" >&2
        on "$host" journalctl --quiet --no-pager --lines 60 --unit 'exchange@*' >&2 || true
    done
    exit 1
}
# wait_for SECONDS WHAT COMMAND...
wait_for() {
    local end=$((SECONDS + $1)) what=$2
    shift 2
    until "$@" >>"$folder/log" 2>&1; do
        [ "$SECONDS" -lt "$end" ] || fail "$what"
        sleep 0.5
    done
}

# start HOST ADDRESS: switches a new host on.
start() {
    echo "$2" >"$folder/$1.address"
    power_on "$1"
    # Degraded is good enough: a unit of this machine's may not suit a namespace.
    on "$1" systemctl is-system-running --wait >>"$folder/log" 2>&1 || true
    [ ! -e "$package" ] || cp "$package" "$folder/$1/home/exchange_new_all.deb"
}
address_of() { cat "$folder/$1.address"; }
# power_on HOST: boots a host from its disk, without waiting for its services.
power_on() {
    local host=$1 address unshare
    address=$(address_of "$host")
    mkdir -p "$groups/$host"
    (
        echo "$BASHPID" >"$groups/$host/cgroup.procs"
        exec unshare --mount --net --pid --uts --ipc --cgroup --fork --kill-child "$here/boot-host" "$folder/$host"
    ) >"$folder/$host.boot" 2>&1 &
    unshare=$!
    disown
    wait_for 60 "$host does not start" pgrep --parent "$unshare"
    first[$host]=$(pgrep --parent "$unshare" | tee "$folder/$host.pid")
    ip link add "$host" type veth peer name eth0 address "$(printf '02:00:00:00:00:%02x' "${address##*.}")" netns "${first[$host]}"
    ip link set "$host" master lan up
    nsenter --target "${first[$host]}" --net sh -c "ip address add $address/24 dev eth0; ip link set eth0 up"
    wait_for 60 "$host does not start" on "$host" test -S /run/systemd/private
}
# power_off HOST: the link goes first, so that no peer is told of a closed connection. Unlike a real power loss, this
# keeps writes that were not flushed.
power_off() {
    ip link delete "$1"
    kill -KILL "${first[$1]}"
    unset "first[$1]"
    rm "$folder/$1.pid"
    wait_for 60 "$1 does not stop" grep --quiet 'populated 0' "$groups/$1/cgroup.events"
    find "$groups/$1" -depth -type d -exec rmdir {} +
}
# Finds the hosts that an earlier script has started in this folder.
find_hosts() {
    local file
    for file in "$folder"/*.pid; do
        [ ! -e "$file" ] || first[$(basename "$file" .pid)]=$(cat "$file")
    done
}
# on HOST COMMAND...: as root there.
on() {
    local host=$1
    shift
    nsenter --target "${first[$host]}" --all env --ignore-environment HOME=/root LANG=C.UTF-8 \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@"
}

# run HOST COMMANDS: as somebody types them there, in the folder where the packages, or the operator's secrets, are.
settings=:
run() {
    local commands="cd; $2"
    [ "$1" != operator ] || commands="cd; $settings; $2"
    printf '\n%s# %s\n' "$1" "$2" >>"$folder/log"
    on "$1" bash -ec "$commands" </dev/null >"$folder/output" 2>&1 || {
        cat "$folder/output" >>"$folder/log"
        fail "on $1: ${2%%$'\n'*}"
    }
    cat "$folder/output" >>"$folder/log"
}

# check_runtime HOST...: every service of the exchange there must use the newest runtime and a class cache.
check_runtime() {
    local host
    local -a pids
    for host; do
        mapfile -t pids < <(on "$host" systemctl show --value --property=MainPID 'exchange@*' | grep '^[1-9]')
        on "$host" sh -c "$runtime_check" sh "${pids[@]}" >>"$folder/log" 2>&1 ||
            fail "a process on $host does not use the newest runtime and its class cache"
    done
}

# Starts the network. This script, and with it every customer, has the address 10.77.0.9.
start_network() {
    ip link set lo up
    # A bridge would otherwise take the address of one of its ports, and change it when that host is lost.
    ip link add lan address 02:00:00:00:00:09 type bridge
    ip address add 10.77.0.9/24 dev lan
    ip link set lan up
}
start_decoin() {
    DATA_DIR=$folder/decoin BIND_HOST=10.77.0.9 DECOIN_DEVNET_RAISED_STAKE=true \
        "$here/../../tools/cli/target/exchange/bin/exchange" decoin-devnet >"$folder/decoin.log" 2>&1 &
}

# release_pause COMMAND: two operators end the pause of payments that follows a restore.
release_pause() {
    local item name
    run operator "$1 admin held list"
    item=$(sed -n 's/^Item \([0-9]*\): pause .*/\1/p' "$folder/output")
    for name in ann ben; do run operator "SUDO_USER=$name $1 admin held release $item"; done
}
