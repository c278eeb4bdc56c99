#!/bin/bash
# containers.sh INNER_NETWORK DATA_FOLDER SUPERUSER: configures pgBackRest for Compose, in the container 'secrets', and
# prints the files that have changed. Only the primary's container takes part, because the standby is never promoted in
# its own.
set -eu
output=/secrets/backups/pgbackrest
DATABASE_USER=$3 DATABASE_CONFIG=/tmp/pgbackrest REPOSITORY_CONFIG=/data/secrets/pgbackrest/repository \
    "$(dirname "$0")/configure" "$output" /secrets/backups/backup.key /backups "$2" "$1.48" "$1.50"

# PostgreSQL reads its secrets as a member of their group.
umask 027
mkdir -p /secrets/postgres/pgbackrest
for file in "$output"/database/*; do
    cat "$file" >"/secrets/postgres/pgbackrest/${file##*/}"
done
