# Failures that take hours or days to develop.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 5m
group_eval_order: [exchange-recording, infrastructure]

tests:
  - name: a disk that fills up, beside a steady one and one with plenty of room
    interval: 5m
    input_series:
      - {series: 'node_filesystem_avail_bytes{job="host", instance="a", mountpoint="/db"}', values: '390-1x30'}
      - {series: 'node_filesystem_size_bytes{job="host", instance="a", mountpoint="/db"}', values: '1000x30'}
      - {series: 'node_filesystem_avail_bytes{job="host", instance="a", mountpoint="/steady"}', values: '100x30'}
      - {series: 'node_filesystem_size_bytes{job="host", instance="a", mountpoint="/steady"}', values: '1000x30'}
      - {series: 'node_filesystem_avail_bytes{job="host", instance="a", mountpoint="/roomy"}', values: '900-1x30'}
      - {series: 'node_filesystem_size_bytes{job="host", instance="a", mountpoint="/roomy"}', values: '1000x30'}
    alert_rule_test:
      - {alertname: VolumeFillingUp, eval_time: 55m, exp_alerts: []}
      - alertname: VolumeFillingUp
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: host, instance: a, mountpoint: /db, severity: ticket}
            exp_annotations:
              summary: '/db at a will be full within four days'
              runbook: docs/operators/runbook.md#infrastructure
      - {alertname: VolumeNearlyFull, eval_time: 80m, exp_alerts: []}

  - name: nearly full disks of PostgreSQL and of the backups
    interval: 5m
    input_series:
      - {series: 'node_filesystem_avail_bytes{job="host", instance="a", mountpoint="/db"}', values: '100 50x5'}
      - {series: 'node_filesystem_size_bytes{job="host", instance="a", mountpoint="/db"}', values: '1000x30'}
      - {series: 'exchange_backup_disk_free_bytes{instance="b"}', values: '100 60x5'}
      - {series: 'exchange_backup_disk_total_bytes{instance="b"}', values: '1000x6'}
    alert_rule_test:
      - {alertname: VolumeNearlyFull, eval_time: 5m, exp_alerts: []}
      - alertname: VolumeNearlyFull
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: host, instance: a, mountpoint: /db, severity: page}
            exp_annotations:
              summary: '/db at a has only 5% free'
              runbook: docs/operators/runbook.md#infrastructure
          - exp_labels: {instance: b, severity: page}
            exp_annotations:
              summary: 'The backup folder at b has only 6% free'
              runbook: docs/operators/runbook.md#infrastructure

  - name: certificates with 20 and 10 days left, and one that is renewed after it has expired
    interval: 5m
    input_series:
      - {series: 'probe_ssl_earliest_cert_expiry{job="certificate", instance="a"}', values: '1728000x5'}
      - {series: 'probe_ssl_earliest_cert_expiry{job="certificate", instance="b"}', values: '865200x5'}
      - {series: 'probe_ssl_earliest_cert_expiry{job="certificate", instance="c"}', values: '0x2 7776000x2'}
    alert_rule_test:
      - alertname: CertificateAboutToExpire
        eval_time: 10m
        exp_alerts:
          - exp_labels: {job: certificate, instance: c, severity: page}
            exp_annotations:
              summary: 'The certificate at c has expired, or will within two days'
              runbook: docs/operators/runbook.md#infrastructure
      - {alertname: CertificateAboutToExpire, eval_time: 20m, exp_alerts: []}
      - alertname: CertificateExpiring
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: certificate, instance: b, severity: ticket}
            exp_annotations:
              summary: 'The certificate at b expires in 10d 0h 0m 0s'
              runbook: docs/operators/runbook.md#infrastructure

  - name: a heap that stays full, and one that a collection frees
    interval: 5m
    input_series:
      - {series: 'exchange_heap_live_bytes{job="node", instance="a"}', values: '85x5'}
      - {series: 'exchange_heap_max_bytes{job="node", instance="a"}', values: '100x5'}
      - {series: 'exchange_heap_live_bytes{job="node", instance="b"}', values: '85 85 40 85 85'}
      - {series: 'exchange_heap_max_bytes{job="node", instance="b"}', values: '100x5'}
    alert_rule_test:
      - {alertname: HeapNearlyFull, eval_time: 10m, exp_alerts: []}
      - alertname: HeapNearlyFull
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: node, instance: a, severity: ticket}
            exp_annotations:
              summary: 'node a uses 85% of its heap after garbage collection'
              runbook: docs/operators/runbook.md#capacity

  - name: three restarts, but not an upgrade and its rollback
    interval: 5m
    input_series:
      - {series: 'process_start_time_seconds{component="node", job="node", instance="a"}', values: '1 2 3 4x15'}
      - {series: 'process_start_time_seconds{component="node", job="node", instance="b"}', values: '1 2 3x16'}
      - {series: 'haproxy_process_start_time_seconds{job="balancer", instance="c"}', values: '1 2 3 4x15'}
    alert_rule_test:
      - alertname: FrequentRestarts
        eval_time: 20m
        exp_alerts:
          - exp_labels: {component: node, job: node, instance: a, severity: ticket}
            exp_annotations:
              summary: 'node a has restarted 3 times within an hour'
              runbook: docs/operators/runbook.md#every-process
          - exp_labels: {job: balancer, instance: c, severity: ticket}
            exp_annotations:
              summary: 'balancer c has restarted 3 times within an hour'
              runbook: docs/operators/runbook.md#every-process
      - {alertname: FrequentRestarts, eval_time: 70m, exp_alerts: []}

  - name: an overdue proof, beside an adapter that stands by
    interval: 5m
    input_series:
      - {series: 'exchange_proof_overdue_seconds{instance="a"}', values: '0+300x4'}
      - {series: 'exchange_proof_overdue_seconds{instance="b"}', values: 'NaN NaN NaN NaN'}
    alert_rule_test:
      - {alertname: ProofTooOld, eval_time: 10m, exp_alerts: []}
      - alertname: ProofTooOld
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: 'The proof of reserves is overdue by 15m 0s'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: a history archive that keeps failing, and one that was only delayed
    interval: 5m
    input_series:
      - {series: 'exchange_history_maintenance_failures{instance="a"}', values: '1x40'}
      - {series: 'exchange_history_maintenance_failures{instance="b"}', values: '1x20 0x20'}
    alert_rule_test:
      - {alertname: HistoryArchiveFailing, eval_time: 175m, exp_alerts: []}
      - alertname: HistoryArchiveFailing
        eval_time: 3h
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: 'a has failed to archive or index history for three hours'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: no rehearsal for 35 days
    interval: 5m
    input_series:
      - {series: 'exchange_backup_rehearsal_age_seconds{instance="a"}', values: '3023700+300x4'}
    alert_rule_test:
      - {alertname: RestoreNotRehearsed, eval_time: 5m, exp_alerts: []}
      - alertname: RestoreNotRehearsed
        eval_time: 15m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: 'No backup at a has been restored for 35 days'
              runbook: docs/operators/runbook.md#every-process
