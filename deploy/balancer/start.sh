#!/bin/sh
# start.sh CONFIGURATION [CERTIFICATE]: runs HAProxy, and applies changes to either file within seconds, without ending
# a session. A file that HAProxy rejects, such as a partly written one, has no effect.
# This script stays HAProxy's parent: HAProxy does not end while it has a child.
set -u
configuration=$1
certificate=${2:-}
stop_timeout_s=5
max_retry_pause_s=60

# This is writable even in a container with a read-only file system.
sockets=$(mktemp -d /dev/shm/haproxy.XXXXXX) || exit
trap 'rm -r "$sockets"' EXIT

configuration_checksum() { cksum "$configuration" 2>&1; }
certificate_checksum() { [ -z "$certificate" ] || cksum "$certificate" "$certificate.key" 2>&1; }
is_running() { kill -0 "$haproxy" 2>/dev/null; }

# Lets requests finish, and then ends the sessions. HAProxy's own hard-stop-after would also end them after a reload.
stop() {
    kill -USR1 "$haproxy"
    for _ in $(seq $((stop_timeout_s * 10))); do
        is_running || exit 0
        sleep 0.1
    done
    kill -TERM "$haproxy"
    wait "$haproxy"
    exit 0
}

follow_configuration() {
    checksum=$(configuration_checksum)
    if [ "$checksum" != "$loaded_configuration" ] && haproxy -c -q -f "$configuration"; then
        kill -USR2 "$haproxy"
        loaded_configuration=$checksum
    fi
}

# A failure may be temporary, as during a reload, so the same file is tried again with growing pauses.
follow_certificate() {
    checksum=$(certificate_checksum)
    [ "$checksum" != "$loaded_certificate" ] || return
    if [ "$checksum" != "${tried_certificate:-}" ]; then
        tried_certificate=$checksum
        pause_s=0
    elif [ "$(date +%s)" -lt "$retry_at" ]; then
        return
    fi
    if sh "$(dirname "$0")/load-certificate.sh" "$sockets/master" "$certificate"; then
        loaded_certificate=$checksum
    fi
    pause_s=$((pause_s < max_retry_pause_s ? pause_s + 5 : pause_s))
    retry_at=$(($(date +%s) + pause_s))
}

loaded_configuration=$(configuration_checksum)
loaded_certificate=$(certificate_checksum)
haproxy -W -db -S "$sockets/master" -f "$configuration" &
haproxy=$!
# The image's stop signal is USR1.
trap stop USR1 TERM INT

while is_running; do
    sleep 1 &
    wait $!
    follow_certificate
    follow_configuration
done
wait "$haproxy"
