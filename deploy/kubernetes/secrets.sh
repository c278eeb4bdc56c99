# shellcheck shell=bash disable=SC2154
# Part of 'install': creates the missing files in $secrets, and stores them as Secrets.

# Only the chart's values configure the deployment, not a settings file in the working directory.
run_exchange() { EXCHANGE_ENV_FILE=/dev/null exchange "$@"; }

is_enabled() { [[ $manifests == *"name: $release-$1-env"* ]]; }

has_bucket() { [[ $manifests == *'kind: Archive'* ]]; }

# require_same PROCESS NAME FILE...: if the cluster has this secret, one of the files must have it too. A new seed would
# lose the exchange's funds, and a new key its backups.
require_same() {
    local known
    known=$(kube get secret "$release-$1" --ignore-not-found --output "jsonpath={.data.${2//./\\.}}" | base64 --decode)
    [ -z "$known" ] || grep --quiet --no-messages --fixed-strings --file=<(echo "$known") "${@:3}" \
        || fail "the exchange in the namespace $namespace has another $2 than $secrets/$1: bring its folder back"
}

make_vault_secrets() {
    mkdir -p "$secrets/vault"
    if [ ! -e "$secrets/vault/vault.seed" ]; then
        VAULT_SEED_FILE=$(cd "$secrets/vault" && pwd)/vault.seed run_exchange vault --public-keys | tee "$folder/vault-keys.txt"
    fi
    [ -s "$secrets/ledger/vault.secret" ] || od -A n -N 32 -t x1 /dev/urandom | tr -d ' \n' >"$secrets/ledger/vault.secret"
    cp "$secrets/ledger/vault.secret" "$secrets/vault"
}

# The page signs with a key of its own, so that the operator's can stay offline. The set-up job gives it its role.
make_desk_secrets() {
    mkdir -p "$secrets/desk"
    if [ ! -e "$secrets/desk/operator.key" ]; then
        [ -e "$secrets/operator/operator.key" ] \
            || fail "the key of the operators' page needs a role: bring $secrets/operator/operator.key back for this run"
        run_exchange keygen "$secrets/desk/operator.key" >"$secrets/operator/desk.public"
    fi
    cp "$secrets"/operator/{api-master.secret,postgres-owner.password} "$secrets/desk"
}

make_secrets() {
    local webhooks='' file
    require_same ledger custody.seed "$secrets"/ledger/custody*.seed
    require_same vault vault.seed "$secrets"/vault/vault*.seed
    require_same backups backup.key "$secrets"/backups/backup*.key
    if has_bucket; then
        for file in "$secrets"/bucket/{access-key-id,secret-access-key}; do
            [ -s "$file" ] || fail "postgres.backup.bucket needs its credentials, but $file is missing"
        done
    fi

    # Any address has the secret created.
    if is_enabled webhooks; then webhooks=https://localhost; fi
    WEBHOOKS_GATEWAY_URL=$webhooks run_exchange secrets "$secrets"
    if is_enabled vault; then make_vault_secrets; fi
    if is_enabled desk; then make_desk_secrets; fi
    # Without this, the set-up job would insist on the role of a key that has been retired.
    [ -e "$secrets/desk/operator.key" ] || rm -f "$secrets/operator/desk.public"
}

# Not by the client's 'apply', which would keep a copy in an annotation.
apply() { kube apply --server-side --force-conflicts --filename -; }

# secret NAME OPTION...: prints the manifest of a Secret.
secret() { kube create secret generic "$release-$1" "${@:2}" --dry-run=client --output yaml; }

checksum() { cat "$@" | sha256sum | cut -c 1-16; }

# CloudNativePG and pgBackRest would take a line feed as part of the secret.
trimmed() { tr -d '\r\n' <"$secrets/$1"; }

# Also adds checksums to the chart's options, so that a process restarts when its files change.
store_secrets() {
    local process files role
    for process in node gateway market-data ledger decoin-gate vault accounts backups webhooks desk operator redis; do
        [ -d "$secrets/${process#decoin-}" ] || continue
        # The seed of a vault that runs elsewhere must not reach the cluster.
        [ $process != vault ] || is_enabled vault || continue
        secret $process --from-file "$secrets/${process#decoin-}" | apply
        files=("$secrets/${process#decoin-}"/*)
        if [ $process = backups ] && has_bucket; then files+=("$secrets"/bucket/*); fi
        [ $process = redis ] || chart+=(--set-string "processes.$process.secrets=$(checksum "${files[@]}")")
    done
    for role in owner gateway; do
        secret postgres-$role --type kubernetes.io/basic-auth --from-literal username=$role \
            --from-file password=<(trimmed postgres/postgres-$role.password) \
            | kube label --local --filename - cnpg.io/reload=true --output yaml | apply
    done
    if has_bucket; then
        secret bucket --from-file backup.key=<(trimmed backups/backup.key) \
            --from-file access-key-id=<(trimmed bucket/access-key-id) \
            --from-file secret-access-key=<(trimmed bucket/secret-access-key) | apply
    fi
    # The nodes' addresses in this file can contain passwords.
    if [ -e "$folder/networks.json" ]; then
        secret networks --from-file "$folder/networks.json" | apply
        chart+=(--set-string "networks=$(checksum "$folder/networks.json")")
    fi
}
