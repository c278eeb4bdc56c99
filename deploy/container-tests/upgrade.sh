# shellcheck shell=bash disable=SC2154,SC2034
# The steps 'upgrade' and 'stopped_upgrade' of test-containers, which upgrade an installation of an older build to the
# last commit. Each works in a clone of this repository, and builds its old images once.

# 0.6.0, the only release from which a rolling upgrade starts.
rolling_build=1f3bc3887
# 0.2.1, which needs a stop. It has a single accounts service, and no pgBackRest.
stopped_build=2285f716

# use_build COMMIT IMAGE: has the effect of 'git pull' and 'make build'.
use_build() {
    local suffix
    git -C "$root" checkout --quiet --detach "$1" || return
    docker image inspect "$2" >/dev/null 2>&1 || EXCHANGE_IMAGE=$2 make build || return
    for suffix in '' -laboratory; do
        docker tag "$2$suffix" "$EXCHANGE_IMAGE$suffix" || return
    done
    echo "using $1"
}

# Prints the client order id and the HTTP status of one order a second, until the file 'trading' is removed.
send_orders() {
    local -i i=0
    while [ -e "$folder/trading" ]; do
        i+=1
        account --output /dev/null --write-out "upgrade-$i %{http_code}\n" --header 'Content-Type: application/json' \
            --data "{\"symbol\":\"DEC/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":1,
                \"client_order_id\":\"upgrade-$i\"}" "http://127.0.0.1:$REST_PORT/api/v1/orders"
        sleep 1
    done
}

while_trading() {
    local -i status=0
    touch "$folder/trading"
    send_orders >"$folder/orders" &
    "$@" || status=$?
    rm "$folder/trading"
    wait $!
    return "$status"
}

# Counts the acknowledged orders, and those of them that PostgreSQL does not have exactly once.
recorded_orders() {
    query "SELECT count(*) || ' acknowledged, ' || count(*) FILTER (WHERE copies <> 1) || ' wrong'
        FROM unnest('{$(sed -n 's/ 201$//p' "$folder/orders" | paste --serial --delimiters=,)}'::text[]) AS sent,
            LATERAL (SELECT count(*) AS copies FROM orders WHERE client_order_id = sent) AS recorded"
}

# The development DeCoin node has another image, and is not part of the exchange.
services_of_old_image() {
    echo "old: $(containers --filter "ancestor=exchange:$old_build" --format '{{.Label "com.docker.compose.service"}}' \
        | grep --invert-match --line-regexp decoin-node)."
}

# Leaves the clone in 'root', which the step must have made local.
install_old_build() {
    git clone --quiet --shared --no-checkout "$root" "$folder/checkout-$old_build"
    root=$folder/checkout-$old_build
    install --directory --mode=777 "$BACKUP_FOLDER"
    check 'old build' 'using' use_build "$old_build" "exchange:$old_build"
    # Backups start later, so that the first one has some data.
    BACKUP_FOLDER='' check 'old build' 'leader' make up
    check 'old build' '"status":"new"' order 1001 sell
    check 'old build' '"logged_in":true' sign_up
    check 'old build' 'credited' deposit
    check 'old build' '#invitation=' make desk
    check 'old build' 'backups' compose up --detach --no-deps backups
    check 'old build' 'Z$' eventually ls "$BACKUP_FOLDER"
}

check_upgraded_exchange() {
    check upgraded '^old: \.$' services_of_old_image
    check upgraded '^synchronous' eventually standby_state
    check upgraded 'is switched on' "$root/deploy/exchange" operator admin encoding-version 14
    check upgraded '"status":"filled"' order 1002 buy
    crash accounts
    crash md-publisher
    check upgraded '"logged_in":true' log_in
    check upgraded '"bids":\[\["' new_bid_in_book
    revive accounts
    revive md-publisher
    check upgraded 'completed' withdraw
}

# The exchange trades throughout.
step_upgrade() {
    local old_build=$rolling_build new_build new_image=${EXCHANGE_IMAGE:-exchange:latest} root=$root
    local email=upgrade@example.com password
    local -x EXCHANGE_IMAGE=$COMPOSE_PROJECT_NAME:upgraded BACKUP_FOLDER=$folder/rolled BACKUP_POSTGRES=dump
    password=$(openssl rand -hex 16)
    new_build=$(git rev-parse HEAD)

    install_old_build
    # As 'docker container prune' does.
    docker rm "$(container secrets)" "$(container setup)" >/dev/null
    check upgrade 'using' use_build "$new_build" "$new_image"
    check restart 'renewing matching-engine' while_trading make restart
    check upgraded '^[1-9][0-9]* acknowledged, 0 wrong$' eventually recorded_orders
    check_upgraded_exchange
    check clean 'emov' make clean
}

# A rolling upgrade is refused. After a stop, 'up' upgrades the data. Then the installation opts in to pgBackRest.
step_stopped_upgrade() {
    local old_build=$stopped_build new_build new_image=${EXCHANGE_IMAGE:-exchange:latest} root=$root
    local email=upgrade@example.com password old_backups
    local -x EXCHANGE_IMAGE=$COMPOSE_PROJECT_NAME:upgraded BACKUP_FOLDER=$folder/upgraded
    password=$(openssl rand -hex 16)
    new_build=$(git rev-parse HEAD)

    install_old_build
    old_backups=("$BACKUP_FOLDER"/backup-*Z)
    check upgrade 'using' use_build "$new_build" "$new_image"
    check restart 'is too old' refuses make restart
    check up 'is too old' refuses make up
    check down 'emov' make down
    check up 'Set BACKUP_POSTGRES' refuses make up
    local -x BACKUP_POSTGRES=dump
    check up 'The data is upgraded' make up
    check up 'needs no upgrade' "$root/deploy/exchange" operator upgrade --check
    check_upgraded_exchange

    BACKUP_POSTGRES=pgbackrest
    check 'opt in' 'renewing backup-repository' make up
    check 'opt in' 'upgraded/backup-' eventually complete_backup "$BACKUP_FOLDER"
    check 'opt in' 'CLEAN' compose run --rm -T rehearsal
    check 'old backup' 'CLEAN' compose run --rm -T rehearsal \
        restore "/backups/${old_backups[0]##*/}" --rehearse /scratch/rehearsal
    check clean 'emov' make clean
}
