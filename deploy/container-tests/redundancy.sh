# shellcheck shell=bash disable=SC2154,SC2034
# The step 'redundancy' of test-containers: each ledger adapter, accounts service and publisher is killed in turn.

# people METHOD PATH BODY
people() {
    curl --silent --max-time 30 --request "$1" --header 'Content-Type: application/json' --data "$3" \
        "http://127.0.0.1:$REST_PORT/api/v1/people$2"
}

# A development exchange responds with the e-mail that it would send.
sign_up() {
    local token
    token=$(people POST '' "{\"email\":\"$email\"}" | sed -n 's/.*#choose-password=\([^\\]*\).*/\1/p')
    people PUT /password "{\"token\":\"$token\",\"password\":\"$password\"}"
}
log_in() { people POST /session "{\"email\":\"$email\",\"password\":\"$password\"}"; }

order_book() { curl --silent --max-time 10 "http://127.0.0.1:$REST_PORT/api/v1/market/DEC-USD/orderbook?depth=100"; }

# Places a bid at a new price, and waits until both a gateway and Redis show it.
new_bid_in_book() {
    local -i price=2
    while order_book | grep --quiet --fixed-strings "[\"$price\","; do price+=1; done
    local expected="\\[\"$price\","
    order 1003 buy "$price" && eventually order_book && eventually redis
}

step_redundancy() {
    local email password instance
    email=$(openssl rand -hex 4)@example.com password=$(openssl rand -hex 16)
    check accounts '"logged_in":true' sign_up
    for instance in '' -2; do
        crash "accounts$instance"
        crash "decoin-ledger$instance"
        crash "md-publisher$instance"
        check "without md-publisher$instance" '"bids":\[\["' new_bid_in_book
        check "without accounts$instance" '"logged_in":true' log_in
        check "without decoin-ledger$instance" 'credited' deposit
        check "without decoin-ledger$instance" 'completed' withdraw
        revive "accounts$instance"
        revive "decoin-ledger$instance"
        revive "md-publisher$instance"
        "$root/deploy/exchange" await
    done
}
