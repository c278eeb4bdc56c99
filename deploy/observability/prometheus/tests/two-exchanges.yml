# One exchange must not hide the alerts of another in the same Prometheus.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 1m
group_eval_order: [exchange-recording, infrastructure]

tests:
  - name: production is down while staging runs
    interval: 1m
    input_series:
      - {series: 'up{exchange="production", job="node"}', values: '0x3'}
      - {series: 'up{exchange="staging", job="node"}', values: '1x3'}
      - {series: 'exchange_node_role{exchange="staging", state="LEADER"}', values: '1x3'}
      - {series: 'exchange_ledger_role{exchange="staging", state="ACTIVE"}', values: '1x3'}
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 2m
        exp_alerts:
          - exp_labels: {exchange: production, severity: page}
            exp_annotations:
              summary: 'The cluster has no leader: orders are refused'
              runbook: docs/operators/runbook.md#nodes
      - alertname: NoActiveLedger
        eval_time: 2m
        exp_alerts:
          - exp_labels: {exchange: production, severity: page}
            exp_annotations:
              summary: 'No ledger adapter writes to PostgreSQL'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: only staging reconciles
    interval: 1m
    input_series:
      - {series: 'exchange_reconciliation_age_seconds{exchange="production"}', values: '7200x3'}
      - {series: 'exchange_reconciliation_age_seconds{exchange="staging"}', values: '10x3'}
    alert_rule_test:
      - alertname: ReconciliationOld
        eval_time: 2m
        exp_alerts:
          - exp_labels: {exchange: production, severity: ticket}
            exp_annotations:
              summary: 'The last reconciliation finished 2h 0m 0s ago'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: a node that is down in staging does not explain an election in production
    interval: 1m
    input_series:
      - {series: 'up{exchange="production", job="node"}', values: '1x3'}
      - {series: 'up{exchange="staging", job="node"}', values: '0x3'}
      - {series: 'process_uptime_seconds{exchange="production", component="node"}', values: '1000+60x3'}
      - {series: 'exchange_node_elections_total{exchange="production"}', values: '1 1 2 2'}
    alert_rule_test:
      - alertname: ElectionWithoutFault
        eval_time: 3m
        exp_alerts:
          - exp_labels: {exchange: production, severity: ticket}
            exp_annotations:
              summary: 'There was an election although no process has ended'
              runbook: docs/operators/runbook.md#nodes
