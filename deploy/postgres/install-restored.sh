#!/bin/bash
# install-restored.sh FOLDER ID: replaces the primary's data in /primary with a restored folder, and makes the standby copy
# it. Neither server may run. This runs as root, because the two folders belong to different users. It can be repeated.
set -eu
restored=$1 kept=/scratch/postgres.before-restore-$2
# The container of an interrupted run may still be working.
exec 9</scratch
flock 9

if [ ! -s "$restored/PG_VERSION" ]; then
    rm -rf "$restored"
    echo "This backup has a dump: see 'exchange manual containers#dumps'" >&2
    exit 1
fi

# The old data may be the only record of what happened after the backup.
for old in /primary /standby; do
    if [ -s $old/PG_VERSION ] && [ ! -e "$kept" ]; then
        rm -rf "$kept.partial"
        cp --archive $old "$kept.partial"
        sync --file-system /scratch
        mv "$kept.partial" "$kept"
        sync /scratch
        echo "The old data is in the folder ${kept##*/} of the volume scratch"
    fi
done

# Without PG_VERSION the standby cannot be promoted. While 'copy' exists, the image creates no empty database.
rm -f /standby/PG_VERSION /primary/PG_VERSION
sync /standby
copy=/primary/copy
mkdir -p $copy
find /primary -mindepth 1 ! -path $copy -delete
cp --archive "$restored/." $copy
chown --recursive postgres: /primary
sync --file-system /primary
mv $copy/[[:lower:]]* /primary
mv $copy/PG_VERSION /primary
rmdir $copy
sync /primary
