# shellcheck shell=bash
# Test hosts as a provider hands them over, and an operator's machine that can provision them.

# shellcheck source=deploy/packages/hosts.sh
. "$(dirname "${BASH_SOURCE[0]}")/hosts.sh"

export supplies=$here/target/supplies
site=/srv/exchange

# The hosts reach no other network, so what they install and this machine lacks is fetched beforehand.
fetch_supplies() {
    mkdir -p "$supplies/partial"
    apt-get -qq install --download-only --no-install-recommends --no-upgrade --yes -o Dir::Cache::archives="$supplies" \
        -o APT::Sandbox::User= openssh-server python3-venv python3-apt nftables ssl-cert haproxy postgresql redis-server \
        redis-sentinel restic prometheus prometheus-alertmanager certbot pebble \
        prometheus-node-exporter prometheus-blackbox-exporter \
        patroni python3-etcd etcd-server etcd-client pgbackrest
    (cd "$supplies" && dpkg-scanpackages . >Packages 2>/dev/null)
    python3 -m pip download --quiet --dest "$supplies" --requirement "$here/../provision/requirements.txt"
}

use_supplies() {
    run "$1" 'rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*; mkdir -p .ssh
        printf "10.77.0.%s exchange.test\n" 1 2 3 >>/etc/hosts
        echo "deb [trusted=yes] file:/srv/supplies ./" >/etc/apt/sources.list; apt-get update'
}
boot_operator() {
    start operator 10.77.0.20
    use_supplies operator
    run operator "mkdir -p $site; ssh-keygen -q -N '' -t ed25519 -f .ssh/id_ed25519"
    copy_checkout
}
copy_checkout() { tar -C "$here/../.." --exclude=target -c deploy | on operator tar -C /srv -x; }
# boot HOST ADDRESS: a new machine that the operator can log in to.
boot() {
    start "$1" "$2"
    use_supplies "$1"
    run "$1" 'apt-get install --no-upgrade openssh-server; systemctl enable --now ssh'
    on operator cat /root/.ssh/id_ed25519.pub | on "$1" sh -c 'cat >~/.ssh/authorized_keys'
}

# manual PAGE TEXT: prints the page's first block of code that has this text.
manual() {
    TEXT=$2 awk '
        /^ *```/ { if (inside && index(block, ENVIRON["TEXT"])) { printf "%s", block; exit } inside = !inside; block = ""; next }
        inside { block = block $0 "\n" }' "$here/../../docs/operators/$1"
}
# follow HOST PAGE TEXT [SED]: runs such a block, edited as the page asks for.
follow() {
    local commands
    commands=$(manual "$2" "$3" | sed "${4:-}")
    [ -n "$commands" ] || fail "$2 no longer shows: $3"
    run "$1" "$commands"
}

pip_settings='PIP_NO_INDEX=1 PIP_FIND_LINKS=/srv/supplies'
provision_command="$pip_settings /srv/deploy/provision/provision $site"
provision() { run operator "$provision_command"; }
# refuses TEXT: checks that provision fails with this message.
refuses() {
    run operator "! $provision_command"
    said "$1"
}
# said TEXT: checks that the last command has printed this, however Ansible has folded its lines.
said() { tr -s ' \n' ' ' <"$folder/output" | grep --fixed-strings "$1" >/dev/null || fail "the command did not say: $1"; }
