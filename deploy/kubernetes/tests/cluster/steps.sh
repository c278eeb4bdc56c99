# shellcheck shell=bash disable=SC2154
# The steps of 'test-cluster'. The clients run from 'trade' to 'withdraw'.

step_previous() {
    write_values "$FROM_IMAGE"
    PATH=$FROM/tools/cli/target/exchange/bin:$PATH "$FROM/deploy/kubernetes/install" "$folder/mine"
    operator admin create-account 1200
    operator admin deposit 1200 USD 4321.5 --id before-upgrade
    touch "$folder/has-previous"
}

# uses_runtime POD: whether its process runs the image's JDK, and has accepted a class cache.
uses_runtime() {
    # shellcheck disable=SC2016 # the shell is the container's
    kube exec "$1" -- sh -c 'for process in /proc/[0-9]*; do
        grep -qs "classes-25[^/]*\.aot$" "$process/maps" && readlink "$process/exe"
    done; true' | grep --line-regexp /opt/exchange/runtime/bin/java
}

step_install() {
    local pod
    mkdir -p "$folder/mine/secrets/vault"
    EXCHANGE_ENV_FILE=/dev/null VAULT_SEED_FILE=$folder/mine/secrets/vault/vault.seed exchange vault --public-keys \
        >"$folder/mine/vault-keys.txt"
    probe networks "$chain_url" <"$folder/mine/vault-keys.txt" >"$folder/mine/networks.json"
    install_chart
    for pod in "${nodes[@]}" exchange-ledger-0; do
        uses_runtime "$pod" || fail "$pod does not use the image's runtime and its class cache"
    done
    if [ -e "$folder/has-previous" ]; then
        prints 4321.5 operator admin show balances 1200 || fail "the balance from before the upgrade is gone"
    fi
}

fund_wallets() {
    local pod
    for pod in exchange-ledger-{0,1}; do
        kube exec "$pod" -- bash -c 'exec 3<>/dev/tcp/127.0.0.1/9061; printf "GET /health HTTP/1.0\r\n\r\n" >&3; cat <&3'
    done | probe fund "$chain_url"
}

step_trade() {
    connect
    forward service/exchange-balancer 18100:8100
    forward service/exchange-balancer 18200:8200
    await "no ledger adapter names its wallets" fund_wallets
    probe start --url "$public_url" --trust "$folder/tls.crt" --exchange "$folder/operator" --binary-port 18100 \
        --fix-port 18200 --chain "$chain_url" --mail "$HOST_ADDRESS:12525"
    probe begin quiet
    probe end
}

find_leader() {
    for leader in "${nodes[@]}"; do
        if is_leader "$leader"; then return; fi
    done
    return 1
}

step_leader() {
    await "no node leads" find_leader
    probe begin leader
    kube delete pod "$leader"
    await "$leader did not rejoin" node_health "$leader" >/dev/null
    probe end
}

# Leaves one pod broken and an update waiting, which the upgrade must then resolve.
step_guard() {
    if ! prints ValidatingAdmissionPolicy helm get manifest "$release"; then
        prints OnDelete field statefulset/exchange-node .spec.updateStrategy.type || fail "the nodes are unprotected"
        echo "This release has no update guard, so only the nodes' update strategy was checked."
        return
    fi
    local healthy
    healthy=$(field pod/exchange-accounts-1 .metadata.uid)
    # The kubelet stops the container, and does not try to pull an image with such a name.
    kube set image pod/exchange-accounts-0 accounts=NOT-AN-IMAGE
    kube wait statefulset/exchange-accounts --for 'jsonpath={.status.availableReplicas}=1' --timeout "${patience}s"
    kube rollout restart statefulset/exchange-accounts
    # Newer controllers wait by themselves, so the deletion is also requested here.
    await "the update guard does not protect the last healthy pod" is_protected exchange-accounts-1
    [ "$(field pod/exchange-accounts-1 .metadata.uid)" = "$healthy" ] || fail "the update took the last healthy pod"
}

is_protected() { [[ $(kube delete pod "$1" --dry-run=server 2>&1) == *'the update waits'* ]]; }

pod_ids() { kube get pods --selector "$own,$component notin (balancer,redis)" --output 'jsonpath={.items[*].metadata.uid}'; }

step_upgrade() {
    local class size=4Gi before after id node
    class=$(field persistentvolumeclaim/data-exchange-node-0 .spec.storageClassName)
    if [ -n "$class" ] && prints true field "storageclass/$class" .allowVolumeExpansion; then
        size=5Gi
    else
        echo "The storage class cannot expand volumes, so the claims keep their size."
    fi
    cat >"$folder/upgrade.yaml" <<END
$(image_values "${NEXT_IMAGE:-$IMAGE}")
settings: {EXCHANGE_JAVA_OPTS: -XX:TieredStopAtLevel=1 -Dexchange.nextBuild=true}
processes: {node: {storage: $size}}
END
    before=$(pod_ids)
    probe begin upgrade
    install_chart
    probe end
    after=$(pod_ids)
    for id in $before; do
        [[ $after != *"$id"* ]] || fail "the upgrade did not replace the pod $id"
    done
    for node in "${nodes[@]}"; do
        prints $size field "persistentvolumeclaim/data-$node" .spec.resources.requests.storage || fail "$node has not grown"
    done
}

# A window ends only once a new withdrawal is paid, and 'finish' compares every payout with the chain.
step_withdraw() {
    local key
    probe begin withdraw
    probe end
    probe finish
    key=$(tail -n 1 "$folder/mine/vault-keys.txt" | tr -d ' ')
    await "the vault does not sign the proof of reserves" prints "$key" public /api/v1/proof
    operator reconcile
}

page() { curl --silent --fail --max-time 10 --noproxy '*' --header 'X-Operators-Page: 1' "http://127.0.0.1:19091$1" "${@:2}"; }

step_page() {
    local link
    forward pod/exchange-desk-0 19091:9091
    await "the operators' page is not connected" prints '"cluster":"connected"' page /health
    link=$(kube exec exchange-desk-0 -- start desk --invite ana)
    prints '"ana"' page /api/invitation --header 'Content-Type: application/json' --data "{\"token\": \"${link#*=}\"}" \
        || fail "the operators' page does not accept its invitation"
    operator admin show principals | grep --extended-regexp "^$(cat "$folder/mine/secrets/operator/desk.public") +OPERATOR +enabled" \
        || fail "the key of the operators' page has no role"
}

uses_bucket() { prints 'kind: Archive' helm get manifest "$release"; }

check_backup() {
    if uses_bucket; then
        kube wait backups.postgresql.cnpg.io --all --for 'jsonpath={.status.phase}=completed' --timeout "${patience}s"
    fi
    from_manual "Check a backup"
}

release_pause() {
    local item name
    item=$(operator admin held list | sed -n 's/^Item \([0-9]*\): pause .*/\1/p')
    for name in ann ben; do
        kube exec statefulset/exchange-operator -- env SUDO_USER=$name start admin held release "$item"
    done
}

step_restore() {
    local account=$((2000 + RANDOM))
    operator admin create-account $account
    operator admin deposit $account USD 1234.5 --id "kept-$account"
    check_backup
    operator admin deposit $account USD 7000 --id "lost-$account"
    from_manual "1. Stop the processes"
    grep "account_id=$account .*=7000" "$folder/lost.txt" || fail "the later deposit is not listed as lost"
    from_manual "2. Restore the nodes"
    if uses_bucket; then
        from_manual "3a. Restore PostgreSQL from the bucket"
    else
        from_manual "3b. Restore PostgreSQL from a dump"
    fi
    # 'adopt' fails until the operator has dealt with the lost deposit.
    ! from_manual "4. Start with trading halted" | tee "$folder/adopt.txt" || fail "adopt has ignored the lost deposit"
    grep --line-regexp "exchange admin deposit $account USD 7000 --id=lost-$account" "$folder/adopt.txt" \
        || fail "adopt does not print the command that repeats the lost deposit"
    prints 1234.5 operator admin show balances $account || fail "the balance is not that of the backup"
    operator admin deposit $account USD 7000 --id="lost-$account"
    operator settlement adopt
    from_manual "5. Resume"
    release_pause
    prints 8234.5 operator admin show balances $account || fail "the lost deposit is not credited exactly once"
    # The earlier backups and the bucket now contain history that the exchange has abandoned.
    check_backup
}

step_uninstall() {
    helm uninstall "$release"
    kube get persistentvolumeclaim/data-exchange-{node,vault}-0 secret/exchange-vault
    if prints postgresql.cnpg.io kube api-versions; then
        # A namespace that still has these pods can wait for half of their grace period, which is 30 minutes.
        kube delete clusters.postgresql.cnpg.io --all --cascade=foreground --timeout "${patience}s"
    fi
    kube delete namespace "$namespace" --timeout "${patience}s"
    rm "$folder/kubeconfig"
}
