# As alerts.yml, for what takes hours: evaluated every 5 seconds, this case alone would take most of the time.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 5m

tests:
  - name: no backup for more than two hours
    interval: 5m
    input_series:
      - {series: 'exchange_backup_age_seconds{job="backups", instance="a"}', values: '0+300x40'}
    alert_rule_test:
      - {alertname: BackupTooOld, eval_time: 2h, exp_alerts: []}
      - alertname: BackupTooOld
        eval_time: 2h10m
        exp_alerts:
          - exp_labels: {job: backups, instance: a, severity: ticket}
            exp_annotations:
              summary: Backups at a have not succeeded for two hours, or do not run
              runbook: docs/operators/runbook.md#every-process

  - name: reconciliation keeps failing
    interval: 1m
    input_series:
      - {series: 'exchange_reconciliation_clean{instance="a"}', values: '0+0x20'}
    alert_rule_test:
      - {alertname: ReconciliationUnfinished, eval_time: 10m, exp_alerts: []}
      - alertname: ReconciliationUnfinished
        eval_time: 20m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: No reconciliation has finished cleanly for 15 min
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
