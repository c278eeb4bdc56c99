# shellcheck shell=bash
# Queries and writers for test-postgres.

# shellcheck source=deploy/packages/provisioned.sh
. "$(dirname "${BASH_SOURCE[0]}")/provisioned.sh"

# sql HOST STATEMENT
sql() { on "$1" timeout 30 runuser -u postgres -- psql --dbname=exchange --quiet --no-align --tuples-only --command="$2"; }
# returns HOST RESULT QUERY
returns() { [ "$(sql "$1" "$3")" = "$2" ]; }

# has_role HOST ROLE: whether Patroni gives the host this role: primary, replica or synchronous.
has_role() {
    on "$1" curl --silent --fail --max-time 5 --output /dev/null --cacert /etc/patroni/ca.pem \
        "https://$(address_of "$1"):8008/$2"
}
hosts_with_role() {
    local host
    for host in host1 host2 host3; do
        [ -n "${first[$host]:-}" ] || continue
        if has_role "$host" "$1"; then echo "$host"; fi
    done
}
primary() { hosts_with_role primary; }
# has_synchronous_standbys PRIMARY COUNT
has_synchronous_standbys() { returns "$1" "$2" "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'"; }
is_redundant() {
    [ "$(hosts_with_role synchronous | wc --lines)" = 2 ] && [ -n "$(primary)" ] && has_synchronous_standbys "$(primary)" 2
}
await_redundancy() { wait_for 120 "PostgreSQL does not have two synchronous standbys" is_redundant; }

# write ADDRESS: commits 20 rows a second whenever this server lets it, and prints the time and id of each that is
# acknowledged. Each server has its own writer, so a deposed primary would be found out if it still acknowledged any.
write() {
    local options="connect_timeout=2 keepalives_idle=1 keepalives_interval=1 tcp_user_timeout=3000"
    local psql id
    psql=$(echo /usr/lib/postgresql/*/bin/psql)
    while true; do
        echo 'INSERT INTO writes DEFAULT VALUES RETURNING id \watch 0.05' |
            PGPASSWORD=$(cat /srv/exchange/secrets/postgres/postgres-owner.password) "${psql##* }" --quiet --no-align \
                --tuples-only "host=$1 user=exchange sslmode=require target_session_attrs=primary $options"
        sleep 1
    done | while read -r id; do
        [ -z "$id" ] || echo "$EPOCHREALTIME $id"
    done
}
# start_writers PRIMARY
start_writers() {
    local i
    sql "$1" 'SET ROLE exchange; CREATE TABLE writes (id uuid PRIMARY KEY DEFAULT gen_random_uuid())'
    declare -f write | on operator sh -c 'cat >~/write.sh; : >~/acknowledged'
    for i in 1 2 3; do
        run operator "systemd-run --unit=writer$i --property=RuntimeMaxSec=3h \
            bash -c '. /root/write.sh; write 10.77.0.$i >>/root/acknowledged'"
    done
    await_commits
}
acknowledged() { cat "$folder/operator/home/acknowledged"; }
commits() { acknowledged | wc --lines; }
has_commits() { [ "$(commits)" -ge "$1" ]; }
await_commits() { wait_for 120 "nothing is committed" has_commits $(($(commits) + 10)); }

# has_rows HOST FILE: whether the server has every id of this sorted file.
has_rows() { [ -z "$(sql "$1" 'SELECT id FROM writes' | sort | comm -13 - "$2")" ]; }
# nothing_lost HOST...
nothing_lost() {
    local host
    acknowledged | cut --delimiter=' ' --fields=2 | sort >"$folder/expected"
    for host; do
        wait_for 60 "$host lacks acknowledged commits" has_rows "$host" "$folder/expected"
    done
}

# measure NAME COMMAND...: runs the command, waits for commits to resume, and prints the longest pause between two.
measure() {
    local name=$1 from
    shift
    await_commits
    from=$(commits)
    "$@"
    await_commits
    acknowledged | tail --lines="+$from" | awk -v name="$name" '
        NR > 1 && $1 - previous > longest { longest = $1 - previous }
        { previous = $1 }
        END { printf "FIGURE postgres_outage_%s %.1f s\n", name, longest }'
}
