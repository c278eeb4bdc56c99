# shellcheck shell=bash disable=SC2154
# The step 'alerts' of test-containers, on the production exchange. It needs this machine's ports 9090 and 9093.

promql() { curl --silent --max-time 10 --data-urlencode "query=$1" http://127.0.0.1:9090/api/v1/query; }
received_alerts() { curl --silent --max-time 10 http://127.0.0.1:9093/api/v2/alerts; }

step_alerts() {
    local series
    crash postgres-standby
    check alerts 'prometheus' compose --profile observability up --detach prometheus alertmanager
    check alerts 'PostgresStandbyMissing' eventually received_alerts
    # The test's certificate is valid for two days.
    check alerts 'CertificateAboutToExpire' eventually received_alerts
    revive postgres-standby
    check 'all targets are up' '"result":\[\]' promql 'up == 0'
    for series in 'exchange:volume_free_bytes{mountpoint="/volumes/postgres"}' exchange_backup_disk_free_bytes \
        exchange_backup_age_seconds 'exchange_heap_max_bytes{instance="accounts-2:9081"}' \
        'process_start_time_seconds{job="ledger"}'; do
        check "$series" '"value"' promql "$series"
    done
    check 'alert ends' '"result":\[\]' eventually promql 'ALERTS{alertname="PostgresStandbyMissing"}'
    check alerts 'emov' compose --profile observability rm --stop --force prometheus alertmanager node-exporter blackbox-exporter
}
