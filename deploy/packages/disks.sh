# shellcheck shell=bash disable=SC2154 # the folder is that of hosts.sh
# Gives a test host a file system of its own, which can stall or fill up without affecting the others.

# new_disk HOST: mounts an empty one in place of the folder of a host that is off.
new_disk() {
    local disk=${folder:?}/$1
    ! mountpoint --quiet "$disk" || umount "$disk"
    rm -rf "$disk" "$disk.image"
    truncate --size=4G "$disk.image"
    # Without reserved blocks, the disk is as full for root as for PostgreSQL.
    mkfs.ext4 -q -m 0 "$disk.image"
    mkdir "$disk"
    mount -o loop "$disk.image" "$disk"
}

# stall_disk HOST: every write waits until resume_disk.
stall_disk() {
    stalled_disk=$folder/$1
    # A waiting writer cannot be killed, so the hosts would outlive a failed test.
    trap resume_disk EXIT
    fsfreeze --freeze "$stalled_disk"
}
resume_disk() {
    trap - EXIT
    fsfreeze --unfreeze "$stalled_disk"
}

# fill_disk HOST
fill_disk() {
    local filler=$folder/$1/filler
    # Both commands end when no space is left. The first is quick, and the second takes the last blocks.
    fallocate --length 4G "$filler" 2>/dev/null || true
    cat /dev/zero >>"$filler" 2>/dev/null || true
    (($(df --output=avail --block-size=1K "$filler" | tail -n 1) < 1024)) || fail "the disk of $1 is not full"
}
free_disk() { rm "$folder/$1/filler"; }
