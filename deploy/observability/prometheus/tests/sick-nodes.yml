# Nodes that still run, but have a slow disk or a state that differs.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 5s

tests:
  - name: flushes of 160 ms; a quick disk, an idle node and one long flush are no alert
    interval: 5s
    input_series:
      - {series: 'exchange_node_log_flush_seconds_sum{instance="slow"}', values: '0+4x60'}
      - {series: 'exchange_node_log_flush_seconds_count{instance="slow"}', values: '0+25x60'}
      - {series: 'exchange_node_log_flush_seconds_sum{instance="quick"}', values: '0+4x60'}
      - {series: 'exchange_node_log_flush_seconds_count{instance="quick"}', values: '0+4000x60'}
      - {series: 'exchange_node_log_flush_seconds_sum{instance="idle"}', values: '9x60'}
      - {series: 'exchange_node_log_flush_seconds_count{instance="idle"}', values: '9x60'}
      - {series: 'exchange_node_log_flush_seconds_sum{instance="once"}', values: '1x5 3x54'}
      - {series: 'exchange_node_log_flush_seconds_count{instance="once"}', values: '100x5 101x54'}
    alert_rule_test:
      - {alertname: SlowDisk, eval_time: 2m, exp_alerts: []}
      - alertname: SlowDisk
        eval_time: 3m
        exp_alerts:
          - exp_labels: {instance: slow, severity: ticket}
            exp_annotations:
              summary: 'The disk of slow takes 160ms to flush the Raft log'
              runbook: docs/operators/runbook.md#nodes

  - name: one node's snapshot differs, which all three report, until it is replaced
    interval: 5s
    input_series:
      - {series: 'exchange_node_snapshot_mismatches{instance="a"}', values: '0x1 1x9 0x5'}
      - {series: 'exchange_node_snapshot_mismatches{instance="b"}', values: '0x1 2x5 stale _x3 0x5'}
      - {series: 'exchange_node_snapshot_mismatches{instance="c"}', values: '0x2 1x8 0x5'}
    alert_rule_test:
      - {alertname: SnapshotsDiffer, eval_time: 5s, exp_alerts: []}
      - alertname: SnapshotsDiffer
        eval_time: 10s
        exp_alerts: &differ
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'The nodes have different snapshots of the same log position'
              runbook: docs/operators/runbook.md#nodes
      - {alertname: SnapshotsDiffer, eval_time: 50s, exp_alerts: *differ}
      - {alertname: SnapshotsDiffer, eval_time: 70s, exp_alerts: []}
