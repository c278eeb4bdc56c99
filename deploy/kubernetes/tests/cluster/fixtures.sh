# shellcheck shell=bash disable=SC2034,SC2154
# Part of 'test-cluster': its namespace, values, chain and connections. $folder/mine is the folder that 'install' gets.

public_url=https://exchange.test:18000
chain_url=${CHAIN_URL:-http://${HOST_ADDRESS:-}:18545}
background=()

probe() { PROBE_HOSTS_FILE=$folder/hosts "$root/deploy/probe" "$folder" "$@"; }

operator() { "$folder/operator" "$@"; }

public() {
    curl --silent --fail --max-time 10 --noproxy '*' --cacert "$folder/tls.crt" --resolve exchange.test:18000:127.0.0.1 \
        "$public_url$1"
}

# prints TEXT COMMAND...: succeeds if the command does, and prints this text.
prints() {
    local output
    output=$("${@:2}") && [[ $output == *"$1"* ]]
}

# Every later kubectl and helm, those of an older release too, sees a configuration with this context alone.
select_cluster() {
    local configuration
    configuration=$(kubectl config view --context "$CONTEXT" --minify --flatten) || fail "there is no context $CONTEXT"
    echo "$configuration" >"$folder/kubeconfig"
    export KUBECONFIG=$folder/kubeconfig
    unset "${!HELM_KUBE@}"
    kubectl config set-context "$CONTEXT" --namespace "$namespace" >/dev/null
}

# The test opens accounts, credits money and deletes the namespace, so it continues only in one that it has created.
claim_namespace() {
    local uid
    uid=$(field "namespace/$namespace" .metadata.uid)
    if [ -z "$uid" ]; then
        kube create namespace "$namespace" --output 'jsonpath={.metadata.uid}' >"$folder/namespace"
        kube label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted
        prepare
    elif [ "$uid" != "$(cat "$folder/namespace" 2>/dev/null)" ]; then
        fail "the namespace $namespace exists, and this test did not create it: name another by NAMESPACE"
    elif [ -z "${STEPS:-}" ]; then
        fail "the namespace $namespace is left from an earlier run: delete it, or continue with STEPS"
    fi
}

prepare() {
    rm -f "$folder"/{upgrade.yaml,own-postgres.yaml,has-previous}
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=exchange.test \
        -addext subjectAltName=DNS:exchange.test,DNS:exchange-postgres-rw -keyout "$folder/tls.key" -out "$folder/tls.crt"
    kube create secret generic exchange-public-tls --type kubernetes.io/tls \
        --from-file "$folder/tls.crt,$folder/tls.key,ca.crt=$folder/tls.crt"
    echo "127.0.0.1 exchange.test localhost" >"$folder/hosts"
    cat >"$folder/operator" <<'END'
#!/bin/sh
exec kubectl --kubeconfig "$(dirname "$0")/kubeconfig" exec statefulset/exchange-operator -- start "$@"
END
    chmod +x "$folder/operator"
    if ! prints postgresql.cnpg.io kube api-versions; then
        echo "The cluster has no CloudNativePG: using a single PostgreSQL server."
        sed "s|image: IMAGE|image: $IMAGE|" "$here/tests/cluster/postgres.yaml" | kube create --filename -
        echo "postgres: {host: exchange-postgres-rw, caSecret: exchange-public-tls}" >"$folder/own-postgres.yaml"
    fi
}

image_values() { echo "image: {repository: '${1%:*}', tag: '${1##*:}'}"; }

# write_values IMAGE [FILE...]: merges the test's values into the one file that 'install' reads, by a chart that prints them.
write_values() {
    local file options=()
    mkdir -p "$folder/merge/templates"
    echo '{apiVersion: v2, name: merge, version: 0.0.0}' >"$folder/merge/Chart.yaml"
    echo '{{ toYaml .Values }}' >"$folder/merge/templates/values.yaml"
    cat >"$folder/merge/values.yaml" <<END
$(image_values "$1")
processes: {accounts: {settings: {SIGN_UP: true, MAIL_SERVER: "smtp://$HOST_ADDRESS:12525", PUBLIC_URL: "$public_url"}}}
END
    for file in "$here/tests/cluster/values.yaml" "$folder/own-postgres.yaml" "${@:2}"; do
        [ ! -e "$file" ] || options+=(--values "$file")
    done
    helm template "$folder/merge" "${options[@]}" ${VALUES:+--values "$VALUES"} >"$folder/mine/values.yaml"
}

confirm_backup_key() {
    local -x EXCHANGE_ENV_FILE=/dev/null BACKUP_KEY_FILE=$folder/mine/secrets/backups/backup.key
    [ ! -e "$BACKUP_KEY_FILE.confirmed" ] || return 0
    exchange secrets "$folder/mine/secrets"
    cp "$BACKUP_KEY_FILE" "$folder/offline.key"
    exchange backup-key --confirm "$folder/offline.key"
}

install_chart() {
    write_values "$IMAGE" "$here/tests/cluster/features.yaml" "$folder/upgrade.yaml"
    confirm_backup_key
    "$here/install" "$folder/mine"
}

start_chain() {
    [ -z "${CHAIN_URL:-}" ] || return 0
    "$root/deploy/probe" "$folder" chain "$HOST_ADDRESS" 18545 >"$folder/anvil.log" 2>&1 &
    background+=($!)
}

# forward TARGET PORTS...: kubectl ends when its pod does, or when a connection is reset, so it is started again.
forward() {
    (
        trap 'kill $! 2>/dev/null; exit' TERM
        for _ in {1..1000}; do
            kubectl port-forward --address 127.0.0.1 "$@" &
            wait $! || sleep 0.2
        done
    ) >>"$folder/forward.log" 2>&1 &
    background+=($!)
}

connect() {
    public /health >/dev/null || forward service/exchange-balancer 18000:8000
    await "the load balancer does not respond" public /health >/dev/null
}

# from_manual HEADING: runs the commands under this heading of the manual, in this shell.
from_manual() {
    local commands
    commands=$(awk -v heading="$1" '/^```/ { is_code = !is_code; next }
        !is_code && /^#/ { sub(/^#+ /, ""); is_wanted = $0 == heading }
        is_code && is_wanted' "$root/docs/operators/kubernetes.md")
    [ -n "$commands" ] || fail "the manual has no commands under '$1'"
    ln --symbolic --force --no-dereference "$root/deploy" "$folder/deploy"
    pushd "$folder" >/dev/null || return
    eval "$commands"
    local -i status=$?
    popd >/dev/null || return
    return "$status"
}

clean_up() {
    local status=$?
    probe stop
    kill "${background[@]}" 2>/dev/null || true
    if ((status != 0)); then
        kube get pods || true
        echo "FAILED: ${step:-the set-up}. The namespace $namespace is kept, and the logs are in $folder." >&2
    fi
}
