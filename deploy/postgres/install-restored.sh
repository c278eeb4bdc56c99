#!/bin/bash
# Replaces the primary's data in /primary with the restored folder /scratch/postgres, and makes the standby copy it.
# Neither server may run. This runs as root, because the two folders belong to different users.
set -eu
if [ ! -s /scratch/postgres/PG_VERSION ]; then
    rm -rf /scratch/postgres
    echo "This backup has a dump: see 'exchange manual containers#dumps'" >&2
    exit 1
fi

# The old data may be the only record of what happened after the backup.
for old in /primary /standby; do
    [ -s $old/PG_VERSION ] || continue
    kept=before-restore-$(date --utc +%Y%m%d-%H%M%S)
    cp --archive $old "/scratch/$kept"
    sync --file-system /scratch
    echo "The old data is in the folder $kept of the volume scratch"
    break
done

# Without PG_VERSION the standby cannot be promoted. While 'copy' exists, the image creates no empty database.
rm -f /standby/PG_VERSION /primary/PG_VERSION
sync /standby
copy=/primary/copy
mkdir -p $copy
find /primary -mindepth 1 ! -path $copy -delete
cp --archive /scratch/postgres/. $copy
chown --recursive postgres: /primary
sync --file-system /primary
mv $copy/[[:lower:]]* /primary
mv $copy/PG_VERSION /primary
rmdir $copy
rm -r /scratch/postgres
