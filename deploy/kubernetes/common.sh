# shellcheck shell=bash disable=SC2034
# Shared by the scripts in this folder. They use kubectl's current context.

release=exchange
namespace=${NAMESPACE:-exchange}
patience=${START_TIMEOUT_S:-900}
own=app.kubernetes.io/instance=$release
component=app.kubernetes.io/component
nodes=("$release"-node-{0,1,2})
how_to_stop="Stop every process of the exchange before you upgrade"

# shellcheck source=deploy/upgrade.sh
. "$(dirname "${BASH_SOURCE[0]}")/../upgrade.sh"

fail() {
    echo "${0##*/}: $*" >&2
    exit 1
}

kube() { kubectl --namespace "$namespace" "$@"; }

# field OBJECT PATH: prints one field, or nothing if the object does not exist.
field() { kube get "$1" --ignore-not-found --output "jsonpath={$2}"; }

# await PROBLEM COMMAND...: repeats the command until it succeeds, or fails with PROBLEM once the time is up.
await() {
    local problem=$1 end=$((SECONDS + patience))
    shift
    until "$@"; do
        ((SECONDS < end)) || fail "$problem"
        sleep 2
    done
}

# node_response POD: prints the node's response to /health, whatever its status. The variables are the container's.
node_response() {
    # shellcheck disable=SC2016
    kube exec "$1" -- timeout 10 bash -c 'exec 3<>"/dev/tcp/$OWN_HOST/90${CLUSTER_MEMBER_ID}6"
        printf "GET /health HTTP/1.0\r\n\r\n" >&3; cat <&3' 2>/dev/null
}

# node_health POD: prints the node's /health, and fails unless it is UP.
node_health() { node_response "$1" | grep '"status":"UP"'; }

node_reports() {
    local node
    for node in "${nodes[@]}"; do echo "$node $(node_response "$node" | tr -d '\r\n')"; done
}

operator() { kube exec "statefulset/$release-operator" -- start "$@"; }

is_leader() { [[ $(node_health "$1") == *'"role":"LEADER"'* ]]; }
