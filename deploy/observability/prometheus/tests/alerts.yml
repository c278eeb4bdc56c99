# promtool test rules: when each alert fires, and when it does not. check.sh runs them.
rule_files: [../rules/recording.yml, ../rules/alerts.yml]
evaluation_interval: 5s

tests:
  - name: a node that is down for a minute; one that elects for some seconds is no alert
    interval: 5s
    input_series:
      - {series: 'up{job="node", instance="a"}', values: '1x2 0x30'}
      - {series: 'exchange_node_up{job="node", instance="b"}', values: '1x2 0x2 1x30'}
    alert_rule_test:
      - {alertname: NodeDown, eval_time: 60s, exp_alerts: []}
      - alertname: NodeDown
        eval_time: 90s
        exp_alerts:
          - exp_labels: {job: node, instance: a, severity: ticket}
            exp_annotations: {summary: Node a is not part of the cluster, runbook: 'docs/operators/runbook.md#nodes'}

  - name: a node that keeps running with a damaged file; one that replaces it is no alert
    interval: 5s
    input_series:
      - {series: 'exchange_node_file_damaged{job="node", instance="a"}', values: '0x2 1x30'}
      - {series: 'exchange_node_file_damaged{job="node", instance="b"}', values: '0x2 1x1 stale _x5 0x22'}
    alert_rule_test:
      - {alertname: FileDamaged, eval_time: 60s, exp_alerts: []}
      - alertname: FileDamaged
        eval_time: 90s
        exp_alerts:
          - exp_labels: {job: node, instance: a, severity: page}
            exp_annotations:
              summary: a has a damaged file, and cannot replace it while another node is down or damaged
              runbook: docs/operators/runbook.md#nodes

  - name: no leader for more than 5 s
    interval: 5s
    input_series:
      - {series: 'exchange_node_role{state="LEADER", instance="a"}', values: '1x5 0x20'}
      - {series: 'exchange_node_role{state="LEADER", instance="b"}', values: '0x5 0 1x3 0x20'}
    alert_rule_test:
      # At 30 s no node said that it leads; at 35 s one did.
      - {alertname: NoLeader, eval_time: 30s, exp_alerts: []}
      - {alertname: NoLeader, eval_time: 45s, exp_alerts: []}
      - alertname: NoLeader
        eval_time: 70s
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'The cluster has no leader: orders are refused'
              runbook: docs/operators/runbook.md#nodes

  - name: nobody is scraped, so nobody leads
    interval: 5s
    input_series: [{series: 'up{job="gateway"}', values: '1x20'}]
    alert_rule_test:
      - alertname: NoLeader
        eval_time: 30s
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 'The cluster has no leader: orders are refused'
              runbook: docs/operators/runbook.md#nodes

  - name: an election while all nodes run
    interval: 5s
    input_series:
      - {series: 'up{job="node", instance="a"}', values: '1x200'}
      - {series: 'process_uptime_seconds{component="node", instance="a"}', values: '1000+5x200'}
      - {series: 'exchange_node_elections_total{instance="a"}', values: '1x130 2x70'}
    alert_rule_test:
      - {alertname: ElectionWithoutFault, eval_time: 10m, exp_alerts: []}
      - alertname: ElectionWithoutFault
        eval_time: 11m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: There was an election although no process has ended
              runbook: docs/operators/runbook.md#nodes

  - name: an election because a node was stopped and started again
    interval: 5s
    input_series:
      - {series: 'up{job="node", instance="a"}', values: '1x128 0x3 1x70'}
      - {series: 'process_uptime_seconds{component="node", instance="a"}', values: '1000+5x128 _x3 1+5x70'}
      - {series: 'exchange_node_elections_total{instance="b"}', values: '1x130 2x70'}
    alert_rule_test:
      - {alertname: ElectionWithoutFault, eval_time: 11m, exp_alerts: []}

  - name: a wrong clock, and a time that is ahead of the right ones
    interval: 5s
    input_series:
      - {series: 'exchange_node_clock_wrong{instance="a"}', values: '1x10'}
      - {series: 'exchange_node_clock_wrong{instance="b"}', values: '1 0x10'}
      - {series: 'exchange_node_time_ahead_seconds{instance="b"}', values: '0x4 28800x10'}
      - {series: 'exchange_node_time_ahead_seconds{instance="c"}', values: '1x4 28799x10'}
    alert_rule_test:
      - alertname: ClockWrong
        eval_time: 20s
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Node a cannot lead, because the others do not confirm its clock
              runbook: docs/operators/runbook.md#nodes
      - {alertname: ExchangeTimeAhead, eval_time: 20s, exp_alerts: []}
      - alertname: ExchangeTimeAhead
        eval_time: 50s
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: The exchange's time is 8h 0m 0s ahead of the nodes' clocks
              runbook: docs/operators/runbook.md#nodes

  - name: what the nodes' gauges say
    interval: 5s
    input_series:
      - {series: 'exchange_node_facts_age_ms{instance="a"}', values: '3001x20'}
      - {series: 'exchange_node_journal_lag_bytes{instance="a"}', values: '6000000x20'}
      - {series: 'exchange_node_clock_skew_ms{instance="a"}', values: '-1500x20'}
      - {series: 'exchange_node_snapshot_pause_ms{instance="a"}', values: '600x100'}
      - {series: 'exchange_node_snapshot_age_seconds{instance="a"}', values: '0+5x100'}
      - {series: 'exchange_node_disk_scarce{instance="a"}', values: '0x20'}
    alert_rule_test:
      - alertname: ServiceStandsStill
        eval_time: 20s
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: The state machine of a does not respond
              runbook: docs/operators/runbook.md#nodes
      - alertname: JournalBehind
        eval_time: 20s
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: The archive of a records the journal slowly
              runbook: docs/operators/runbook.md#nodes
      - alertname: ClockSkew
        eval_time: 20s
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The clock of a, or the leader's, is wrong by -1500 ms
              runbook: docs/operators/runbook.md#nodes
      - alertname: SnapshotPause
        eval_time: 20s
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: Matching paused for 600 ms for a snapshot on a
              runbook: docs/operators/runbook.md#nodes
      - {alertname: SnapshotPause, eval_time: 400s, exp_alerts: []}
      - {alertname: DiskScarce, eval_time: 90s, exp_alerts: []}

  - name: a consumer that is late for five minutes is no alert; one that stops is, until it acknowledges
    interval: 1m
    input_series:
      - {series: 'exchange_node_journal_held_bytes{instance="a"}', values: '4096x5 0 4096+4096x12 0x2'}
      - {series: 'exchange_node_journal_held_bytes{instance="b"}', values: '4096x5 0 4096+4096x12 0x2'}
    alert_rule_test:
      - {alertname: ConsumerHoldsJournal, eval_time: 16m, exp_alerts: []}
      - alertname: ConsumerHoldsJournal
        eval_time: 18m
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations:
              summary: A consumer does not acknowledge the journal, which therefore cannot be trimmed
              runbook: docs/operators/runbook.md#nodes
      - {alertname: ConsumerHoldsJournal, eval_time: 21m, exp_alerts: []}

  - name: two gateways without a leader, one of an older build; a third one serves while all markets are halted
    interval: 5s
    input_series:
      - {series: 'exchange_gateway_accepting_orders{instance="a"}', values: '0x20'}
      - {series: 'exchange_gateway_serving{instance="a"}', values: '0x20'}
      - {series: 'exchange_gateway_accepting_orders{instance="b"}', values: '0x20'}
      - {series: 'exchange_gateway_serving{instance="b"}', values: '1x20'}
      - {series: 'exchange_gateway_accepting_orders{instance="c"}', values: '0x20'}
    alert_rule_test:
      - alertname: OrdersRefused
        eval_time: 60s
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: Gateway a does not accept orders
              runbook: docs/operators/runbook.md#gateways-and-market-data
          - exp_labels: {instance: c, severity: page}
            exp_annotations:
              summary: Gateway c does not accept orders
              runbook: docs/operators/runbook.md#gateways-and-market-data

  - name: two ledger adapters, one active; then none
    interval: 5s
    input_series:
      - {series: 'exchange_ledger_role{state="ACTIVE", instance="a"}', values: '1x20 0x40'}
      - {series: 'exchange_ledger_role{state="ACTIVE", instance="b"}', values: '0x60'}
    alert_rule_test:
      - {alertname: NoActiveLedger, eval_time: 90s, exp_alerts: []}
      - alertname: NoActiveLedger
        eval_time: 170s
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: No ledger adapter writes to PostgreSQL
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: the exchange holds DEC, but no DeCoin node is named; an exchange without DEC raises no alert
    interval: 1m
    input_series:
      - {series: 'exchange_settlement_state{instance="a", state="STOPPED"}', values: '0x2 1x5'}
      - {series: 'exchange_settlement_state{instance="b", state="STOPPED"}', values: '0x8'}
    alert_rule_test:
      - {alertname: SettlementStopped, eval_time: 2m, exp_alerts: []}
      - alertname: SettlementStopped
        eval_time: 4m
        exp_alerts:
          - exp_labels: {instance: a, severity: page, state: STOPPED}
            exp_annotations:
              summary: Settlement has stopped and needs a decision
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: settlement waits for the DeCoin node; a ledger adapter that stands by waits for its turn, which is no alert
    interval: 1m
    input_series:
      - {series: 'exchange_settlement_state{instance="a", state="WAITING"}', values: '1x30'}
      - {series: 'exchange_ledger_role{instance="a", state="ACTIVE"}', values: '1x30'}
      - {series: 'exchange_settlement_state{instance="b", state="WAITING"}', values: '1x30'}
      - {series: 'exchange_ledger_role{instance="b", state="ACTIVE"}', values: '0x30'}
    alert_rule_test:
      - {alertname: SettlementWaits, eval_time: 9m, exp_alerts: []}
      - alertname: SettlementWaits
        eval_time: 11m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket, state: WAITING}
            exp_annotations:
              summary: Settlement has waited for the DeCoin node for 10 min
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: a deposit is held
    interval: 1m
    input_series:
      - {series: 'exchange_held_items{instance="a", kind="deposit"}', values: '0x4 1x10 0x5'}
    alert_rule_test:
      - {alertname: ItemsHeld, eval_time: 9m, exp_alerts: []}
      - alertname: ItemsHeld
        eval_time: 11m
        exp_alerts:
          - exp_labels: {instance: a, kind: deposit, severity: ticket}
            exp_annotations:
              summary: 'A deposit has been held for 5 min'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - {alertname: ItemsHeld, eval_time: 18m, exp_alerts: []}

  - name: a shortfall pauses withdrawals
    interval: 1m
    input_series:
      - {series: 'exchange_withdrawals_paused{instance="a"}', values: '0x4 1x10 0x5'}
    alert_rule_test:
      - {alertname: WithdrawalsPaused, eval_time: 4m, exp_alerts: []}
      - alertname: WithdrawalsPaused
        eval_time: 6m
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: 'The withdrawals of an asset are paused'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - {alertname: WithdrawalsPaused, eval_time: 18m, exp_alerts: []}

  - name: a worker is stuck
    interval: 1m
    input_series:
      - {series: 'exchange_worker_stuck{instance="a", job="ledger", worker="decoin"}', values: '0x4 1x10 0x5'}
    alert_rule_test:
      - {alertname: WorkerStuck, eval_time: 4m, exp_alerts: []}
      - alertname: WorkerStuck
        eval_time: 7m
        exp_alerts:
          - exp_labels: {instance: a, job: ledger, worker: decoin, severity: page}
            exp_annotations:
              summary: 'ledger a: the worker decoin is stuck'
              runbook: docs/operators/runbook.md#every-process
      - {alertname: WorkerStuck, eval_time: 18m, exp_alerts: []}

  - name: a network waits, and has dropped a credited deposit
    interval: 1m
    input_series:
      - {series: 'exchange_network_up{instance="a", network="ethereum"}', values: '0x30'}
      - {series: 'exchange_network_alarm{instance="a", network="ethereum"}', values: '0x5 1x25'}
      - {series: 'exchange_ledger_role{instance="a", state="ACTIVE"}', values: '1x30'}
    alert_rule_test:
      - {alertname: NetworkDegraded, eval_time: 9m, exp_alerts: []}
      - alertname: NetworkDegraded
        eval_time: 11m
        exp_alerts:
          - exp_labels: {instance: a, network: ethereum, severity: ticket}
            exp_annotations:
              summary: Something on ethereum has waited for 10 min, or its reserve for fees is low
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - {alertname: NetworkAlarm, eval_time: 4m, exp_alerts: []}
      - alertname: NetworkAlarm
        eval_time: 7m
        exp_alerts:
          - exp_labels: {instance: a, network: ethereum, severity: page}
            exp_annotations:
              summary: Money on ethereum is in danger
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: reconciliation; not a number before the first run, which is no alert
    interval: 5s
    input_series:
      - {series: 'exchange_reconciliation_differences{instance="a"}', values: 'NaN NaN NaN NaN NaN NaN NaN 0x10 2x10'}
    alert_rule_test:
      - {alertname: ReconciliationDifference, eval_time: 30s, exp_alerts: []}
      - {alertname: ReconciliationDifference, eval_time: 80s, exp_alerts: []}
      - alertname: ReconciliationDifference
        eval_time: 120s
        exp_alerts:
          - exp_labels: {instance: a, severity: page}
            exp_annotations:
              summary: 'Differences that reconciliation found: 2'
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: the gate or a standby is gone; what is restarted is no alert
    interval: 5s
    input_series:
      - {series: 'up{job="ledger", instance="a"}', values: '1x40'}
      - {series: 'up{job="ledger", instance="b"}', values: '1x5 0x5 1x30'}
      - {series: 'up{job="decoin-gate", instance="c"}', values: '1x5 0x35'}
    alert_rule_test:
      - {alertname: AdapterDown, eval_time: 60s, exp_alerts: []}
      - alertname: AdapterDown
        eval_time: 120s
        exp_alerts:
          - exp_labels: {job: decoin-gate, instance: c, severity: ticket}
            exp_annotations:
              summary: The decoin-gate at c does not answer
              runbook: docs/operators/runbook.md#ledger-settlement-reconciliation

  - name: a webhook sender gets no work; a gateway's restart is no alert
    interval: 1m
    input_series:
      - {series: 'exchange_webhooks_up{instance="a"}', values: '1 0x9'}
      - {series: 'exchange_webhooks_up{instance="b"}', values: '1 0 0 1x7'}
      - {series: 'exchange_mail_up{instance="a"}', values: '1 0x9'}
      - {series: 'exchange_mail_up{instance="b"}', values: '1 0 0 1x7'}
    alert_rule_test:
      - {alertname: MailNotSent, eval_time: 5m, exp_alerts: []}
      - alertname: MailNotSent
        eval_time: 7m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The accounts service at a cannot send e-mail
              runbook: docs/operators/runbook.md#gateways-and-market-data
      - {alertname: WebhooksStalled, eval_time: 5m, exp_alerts: []}
      - alertname: WebhooksStalled
        eval_time: 7m
        exp_alerts:
          - exp_labels: {instance: a, severity: ticket}
            exp_annotations:
              summary: The webhook sender at a gets no work from a gateway
              runbook: docs/operators/runbook.md#gateways-and-market-data

  - name: rates and percentiles
    interval: 5s
    input_series:
      # A restarted node counts from 0 again: the exchange's rate is that of the others.
      - {series: 'exchange_node_orders_total{instance="a"}', values: '0+500x40'}
      - {series: 'exchange_node_orders_total{instance="b"}', values: '0+500x20 0+500x20'}
      - {series: 'exchange_gateway_request_seconds_bucket{method="POST", le="0.01"}', values: '0+98x40'}
      - {series: 'exchange_gateway_request_seconds_bucket{method="POST", le="0.02"}', values: '0+100x40'}
      - {series: 'exchange_gateway_request_seconds_bucket{method="POST", le="+Inf"}', values: '0+100x40'}
      - {series: 'exchange_gateway_requests_total{status="200"}', values: '0+90x100'}
      - {series: 'exchange_gateway_requests_total{status="503"}', values: '0+10x100'}
      - {series: 'exchange_node_sequence{instance="a"}', values: '1000x40'}
      - {series: 'exchange_node_sequence{instance="b"}', values: '990x40'}
      - {series: 'exchange_ledger_sequence{instance="a"}', values: '900x40'}
      - {series: 'exchange_ledger_sequence{instance="b"}', values: '0x40'}
    promql_expr_test:
      - {expr: 'exchange:orders:rate1m', eval_time: 150s, exp_samples: [{labels: 'exchange:orders:rate1m', value: 100}]}
      # In microseconds, because the last digits differ between versions of Prometheus.
      - expr: round(exchange:order_entry_seconds:p99 * 1e6)
        eval_time: 150s
        exp_samples: [{labels: '{}', value: 15000}]
      - expr: exchange:journal_lag_events
        eval_time: 150s
        exp_samples: [{labels: 'exchange:journal_lag_events{consumer="postgres"}', value: 100}]
    alert_rule_test:
      - {alertname: SlowOrders, eval_time: 3m, exp_alerts: []}
      - alertname: ServerErrors
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations:
              summary: 10% of the REST requests fail with 5xx
              runbook: docs/operators/runbook.md#gateways-and-market-data

  # A process that is not there has no metrics, so each job needs an alert on 'up'.
  - name: every process is gone
    interval: 5s
    input_series:
      - {series: 'up{job="node", instance="a"}', values: '0x20'}
      - {series: 'up{job="gateway", instance="a"}', values: '0x20'}
      - {series: 'up{job="market-data", instance="a"}', values: '0x20'}
      - {series: 'up{job="ledger", instance="a"}', values: '0x20'}
      - {series: 'up{job="decoin-gate", instance="a"}', values: '0x20'}
      - {series: 'up{job="accounts", instance="a"}', values: '0x20'}
      - {series: 'up{job="backups", instance="a"}', values: '0x20'}
      - {series: 'up{job="witness", instance="a"}', values: '0x20'}
      - {series: 'up{job="webhooks", instance="a"}', values: '0x20'}
      - {series: 'exchange_standby_lag_ms{job="standby", instance="a"}', values: '1500x20'}
      - {series: 'exchange_standby_lag_ms{job="standby", instance="b"}', values: '300x20'}
    promql_expr_test:
      - expr: count by (job, alertname) (ALERTS{alertstate="firing", job!=""})
        eval_time: 90s
        exp_samples:
          - {labels: '{job="node", alertname="NodeDown"}', value: 1}
          - {labels: '{job="gateway", alertname="GatewayDown"}', value: 1}
          - {labels: '{job="market-data", alertname="MarketDataDown"}', value: 1}
          - {labels: '{job="ledger", alertname="AdapterDown"}', value: 1}
          - {labels: '{job="decoin-gate", alertname="AdapterDown"}', value: 1}
          - {labels: '{job="webhooks", alertname="AdapterDown"}', value: 1}
          - {labels: '{job="accounts", alertname="AccountsDown"}', value: 1}
          - {labels: '{job="backups", alertname="BackupTooOld"}', value: 1}
          - {labels: '{job="witness", alertname="SecondSiteBehind"}', value: 1}
          - {labels: '{job="standby", alertname="SecondSiteBehind"}', value: 1}
    alert_rule_test:
      - alertname: BackupTooOld
        eval_time: 90s
        exp_alerts:
          - exp_labels: {job: backups, instance: a, severity: ticket}
            exp_annotations:
              summary: Backups at a have not succeeded for two hours, or do not run
              runbook: docs/operators/runbook.md#every-process

  - name: each grantor that does not renew a lease is reported
    interval: 15s
    input_series:
      - {series: 'exchange_lease_renewed{job="node", instance="a", grantor="w:9101"}', values: '0x20'}
      - {series: 'exchange_lease_renewed{job="node", instance="a", grantor="s:9006"}', values: '1x20'}
      - {series: 'exchange_lease_standbys_missing{job="node", instance="a"}', values: '0x20'}
      - {series: 'exchange_lease_standbys_missing{job="vault", instance="v"}', values: '2x20'}
      - {series: 'exchange_witness_enrolled{job="witness", instance="w"}', values: '0x20'}
    alert_rule_test:
      - alertname: LeaseAtRisk
        eval_time: 90s
        exp_alerts:
          - exp_labels: {job: node, instance: a, grantor: 'w:9101', severity: ticket}
            exp_annotations:
              summary: 'node a: w:9101 does not renew the lease of the first site'
              runbook: docs/operators/runbook.md#every-process
          - exp_labels: {job: vault, instance: v, severity: ticket}
            exp_annotations:
              summary: 'vault v: a grantor does not renew the lease of the first site'
              runbook: docs/operators/runbook.md#every-process
          - exp_labels: {job: witness, instance: w, severity: ticket}
            exp_annotations:
              summary: 'witness w: a grantor does not renew the lease of the first site'
              runbook: docs/operators/runbook.md#every-process
