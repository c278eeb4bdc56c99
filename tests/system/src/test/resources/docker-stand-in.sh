#!/bin/bash
# Docker for deploy/exchange. The file 'nodes' has the /health of each node that runs, and 'stopped' what they report once
# they are started. What changes the exchange is recorded in 'log'.
set -eu
cd "$(dirname "$0")"

upgrade() {
    if [[ $1 == *--yes* ]]; then
        echo "$1" >>log
        sed --in-place --regexp-extended 's/"(encoding|snapshotEncoding)Version":[0-9]+/"\1Version":13/g' nodes
    elif grep --quiet 'backups$' log; then
        exit 3
    else
        echo "FAILED backup"
        exit 1
    fi
}

call=$*
case $call in
    'compose '*' operator upgrade '*) upgrade "${call##* operator }" ;;
    'compose '*' up --detach'*)
        echo "up${call##* up --detach}" >>log
        [ -s nodes ] || cp stopped nodes
        [[ $call != *production.yml* ]] || echo 'deploy/production.yml|' >files
        ;;
    'compose '*' rm --stop '*) echo "rm ${call##* }" >>log ;;
    'ps '*'{{.ID}}') awk '{print "matching-engine-" NR, NR}' nodes ;;
    'ps '*config_files*) [ ! -e files ] || cat files ;;
    'ps '*--all*) ;;
    'ps '*--quiet) cut --characters=1 nodes ;;
    'exec '*) sed -n "$2p" nodes ;;
esac
