#!/bin/bash
# The primary's entrypoint: starts watch-standby.sh and pgBackRest's server beside the image's own entrypoint.
set -eu

if [ -e "$STANDBY_STATE_FILE" ]; then
    # The image would create an empty database, which would commit alone and so mark the only real copy as stale.
    if [ ! -s "$PGDATA/PG_VERSION" ]; then
        echo "The primary's data is lost: see 'exchange manual containers#when-postgresql-fails'" >&2
        exit 1
    fi
    # A restored configuration may date from a time when the primary committed alone.
    if [ "$(cat "$STANDBY_STATE_FILE")" = synchronous ] && [ "$(postgres -C synchronous_standby_names)" != standby ]; then
        echo "synchronous_standby_names = 'standby'" >>"$PGDATA/postgresql.auto.conf"
    fi
fi

# Both helpers start in subshells, because the server would take the death of an unknown child for a crash.
if [ "${ARCHIVE_WAL:-}" = true ] && [ ! -d /secrets/pgbackrest ]; then
    echo "WAL is not archived until 'up', 'prod' or 'restart' has configured pgBackRest" >&2
elif [ "${ARCHIVE_WAL:-}" = true ]; then
    # pgBackRest accepts only a private key that belongs to its own user.
    install -D --mode=600 --target-directory=/tmp/pgbackrest /secrets/pgbackrest/*
    while read -r name _ value; do
        set -- "$@" "-c$name=${value//\'/}"
    done </tmp/pgbackrest/postgresql.conf
    (while sleep 1; do pgbackrest --config=/tmp/pgbackrest/pgbackrest.conf server || sleep 5; done &)
fi

# The watcher exits when it loses its connection.
(
    while sleep 1; do
        # While the image initialises a new database, the server listens only on its socket.
        pg_isready --quiet --host=127.0.0.1 --username="$POSTGRES_USER" --dbname=postgres || continue
        bash "$(dirname "$0")/watch-standby.sh" || sleep 1
    done &
)
exec docker-entrypoint.sh "$@"
