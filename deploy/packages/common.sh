# shellcheck shell=bash
# What the tests of the packages share; sourced by them.

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck disable=SC2034 # they use it
package=$(echo "$here"/target/exchange_*_all.deb)

step() { printf '%4d s  %s\n' "$SECONDS" "$*"; }

# Mounts a copy of this machine's file system as FOLDER/root. What is changed there stays in FOLDER.
copy_system() {
    mkdir -p "$1/upper" "$1/work" "$1/root"
    mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
}

# What is done when it has ended.
clean() { rm -rf "$folder"; }

# Runs this script again, as "$0 inside FOLDER ARGUMENT...", in a mount, network and process namespace: all of it ends
# with the script. Exits with 77 where that cannot be had.
run_inside() {
    folder=$(mktemp -d)
    trap clean EXIT
    if ! (export -f copy_system && unshare --mount bash -c "copy_system '$folder/trial'") 2>/dev/null; then
        echo "No file system can be laid over this one (that takes root): nothing was tried"
        exit 77
    fi
    unshare --mount --mount-proc --net --pid --fork --kill-child "$0" inside "$folder" "$@"
}

# order URL KEY SIDE CURL_OPTION...: buys or sells 4 DEC for 100 USD each. KEY is what 'exchange admin api-key' printed.
order() {
    local url=$1 key=$2 side=$3 id secret body time signature
    shift 3
    id=$(sed -n 's/^X-API-Key: *//p' <<<"$key")
    secret=$(sed -n 's/^secret: *//p' <<<"$key")
    body='{"symbol":"DEC/USD","side":"'$side'","type":"limit","quantity":"4","price":"100"}'
    time=$(date +%s%3N)
    signature=$(printf '%s\nPOST\n/api/v1/orders\n%s' "$time" "$body" |
        openssl dgst -sha256 -mac HMAC -macopt "hexkey:$secret" -r | cut -d' ' -f1)
    curl --silent --max-time 20 "$@" "$url/api/v1/orders" --data "$body" \
        -H "X-API-Key: $id" -H "X-Timestamp: $time" -H "X-Signature: $signature"
}
