#!/bin/bash
# Fails unless the standby's data in /standby may replace the primary's. /state is the volume of watch-standby.sh.
set -eu
if [ ! -s /standby/PG_VERSION ]; then
    echo "The standby has no complete copy of the primary" >&2
    exit 1
fi

if [ -e /state/standby-state ]; then
    state=$(cat /state/standby-state)
else
    state="in an unknown state, because the volume postgres-state has no record of it"
fi
[ "$state" != synchronous ] || exit 0

echo "The standby is $state. It may lack acknowledged commits" >&2
[ "$ACCEPT_LOSS" = true ]
