# The alerts of docs/operators/runbook.md, under its names; a test compares the two.
# severity: page wakes somebody, ticket does not.
# Every rule keeps the label 'exchange', which tells apart exchanges that share a Prometheus.
groups:
  - name: lost-processes
    rules:
      - alert: ProcessesDown
        # One page stands for these tickets, because a lost host causes all of them. It needs no label that names the
        # host, which Kubernetes' targets lack, and no change to the operator's own Alertmanager.
        expr: >-
          count by (exchange)
          (ALERTS{alertname=~"NodeDown|GatewayDown|MarketDataDown|AccountsDown|BalancerDown", alertstate="firing"}) > 0
        labels: {severity: page}
        annotations:
          summary: 'Processes of the exchange are down, or a whole host'
          runbook: docs/operators/runbook.md#lost-processes
      - alert: AllInstancesDown
        # ProcessesDown does not page again for a second failure. For the nodes, NoLeader does.
        expr: >-
          count by (exchange, job) (up{job=~"gateway|market-data|accounts|balancer"} == 0) > 1
          unless on (exchange, job) up == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: 'No instance of {{ $labels.job }} responds'
          runbook: docs/operators/runbook.md#lost-processes
  - name: nodes
    rules:
      - alert: NodeDown
        # With a second node down the exchange stops
        expr: up{job="node"} == 0 or exchange_node_up == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'Node {{ $labels.instance }} is not part of the cluster'
          runbook: docs/operators/runbook.md#nodes
      - alert: NoLeader
        expr: >-
          (max by (exchange) (exchange_node_role{state="LEADER"})
          or 0 * group by (exchange) (up{job="node"}) or on () vector(0)) == 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: 'The cluster has no leader: orders are refused'
          runbook: docs/operators/runbook.md#nodes
      - alert: ElectionWithoutFault
        # every node up and running for 10 min
        expr: >-
          max by (exchange) (increase(exchange_node_elections_total[5m])) > 0
          and on (exchange) min by (exchange) (min_over_time(up{job="node"}[10m])) == 1
          and on (exchange) min by (exchange) (process_uptime_seconds{component="node"}) > 600
        labels: {severity: ticket}
        annotations:
          summary: 'There was an election although no process has ended'
          runbook: docs/operators/runbook.md#nodes
      - alert: ServiceStandsStill
        expr: exchange_node_facts_age_ms > 3000
        for: 5s
        labels: {severity: page}
        annotations:
          summary: 'The state machine of {{ $labels.instance }} does not respond'
          runbook: docs/operators/runbook.md#nodes
      - alert: JournalBehind
        # it never gets beyond 8 MiB: then the state machine waits
        expr: exchange_node_journal_lag_bytes > 4 * 1024 * 1024
        for: 10s
        labels: {severity: page}
        annotations:
          summary: 'The archive of {{ $labels.instance }} records the journal slowly'
          runbook: docs/operators/runbook.md#nodes
      - alert: SlowDisk
        # The mean, because a healthy disk also has an occasional long flush
        expr: rate(exchange_node_log_flush_seconds_sum[1m]) / rate(exchange_node_log_flush_seconds_count[1m]) > 0.05
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: 'The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} to flush the Raft log'
          runbook: docs/operators/runbook.md#nodes
      - alert: ClockSkew
        expr: exchange_node_clock_skew_ms > 1000 or exchange_node_clock_skew_ms < -1000
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: 'The clock of {{ $labels.instance }}, or the leader''s, is wrong by {{ $value }} ms'
          runbook: docs/operators/runbook.md#nodes
      - alert: ClockWrong
        expr: exchange_node_clock_wrong == 1
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: 'Node {{ $labels.instance }} cannot lead, because the others do not confirm its clock'
          runbook: docs/operators/runbook.md#nodes
      - alert: ExchangeTimeAhead
        expr: max by (exchange) (exchange_node_time_ahead_seconds) > 2
        for: 10s
        labels: {severity: page}
        annotations:
          summary: 'The exchange''s time is {{ $value | humanizeDuration }} ahead of the nodes'' clocks'
          runbook: docs/operators/runbook.md#nodes
      - alert: SnapshotTooOld
        # twice SNAPSHOT_INTERVAL_S: change it with the setting
        expr: exchange_node_snapshot_age_seconds > 2 * 3600
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The newest snapshot of {{ $labels.instance }} is {{ $value | humanizeDuration }} old'
          runbook: docs/operators/runbook.md#nodes
      - alert: SnapshotPause
        expr: exchange_node_snapshot_pause_ms > 500 and exchange_node_snapshot_age_seconds < 300
        labels: {severity: ticket}
        annotations:
          summary: 'Matching paused for {{ $value }} ms for a snapshot on {{ $labels.instance }}'
          runbook: docs/operators/runbook.md#nodes
      - alert: SnapshotsDiffer
        expr: max by (exchange) (exchange_node_snapshot_mismatches) > 0
        labels: {severity: page}
        annotations:
          summary: 'The nodes have different snapshots of the same log position'
          runbook: docs/operators/runbook.md#nodes
      - alert: AnswersDropped
        expr: increase(exchange_node_egress_dropped_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: 'A gateway or adapter does not read the responses of {{ $labels.instance }}'
          runbook: docs/operators/runbook.md#nodes
      - alert: TooManySessions
        expr: exchange_node_sessions > 180
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $value }} sessions with the cluster, of 200'
          runbook: docs/operators/runbook.md#nodes
      - alert: FileDamaged
        # Beside two sound nodes it exits within seconds and copies their data: that needs nobody
        expr: exchange_node_file_damaged == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} has a damaged file, and cannot replace it while another node is down or damaged'
          runbook: docs/operators/runbook.md#nodes
      - alert: ConsumerHoldsJournal
        expr: max by (exchange) (exchange_node_journal_held_bytes) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: 'A consumer does not acknowledge the journal, which therefore cannot be trimmed'
          runbook: docs/operators/runbook.md#nodes
      - alert: DiskScarce
        expr: exchange_node_disk_scarce == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The disk of {{ $labels.instance }} is nearly full'
          runbook: docs/operators/runbook.md#nodes
      - alert: OrderEntrySuspended
        expr: max by (exchange) (exchange_node_order_entry_suspended) == 1
        labels: {severity: page}
        annotations:
          summary: 'New orders are refused because the nodes'' disks are full'
          runbook: docs/operators/runbook.md#nodes
  - name: gateways-and-market-data
    rules:
      - alert: GatewayDown
        expr: up{job="gateway"} == 0
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: 'Gateway {{ $labels.instance }} does not answer'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: OrdersRefused
        # not while markets are halted: then it serves; gateways of an older build do not say so
        expr: exchange_gateway_accepting_orders == 0 unless exchange_gateway_serving == 1
        for: 30s
        labels: {severity: page}
        annotations:
          summary: 'Gateway {{ $labels.instance }} does not accept orders'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: ServerErrors
        expr: >-
          exchange:errors:ratio_rate5m > 0.01
          and sum by (exchange) (rate(exchange_gateway_requests_total{status=~"5.."}[5m])) > 0.1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: '{{ $value | humanizePercentage }} of the REST requests fail with 5xx'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: SlowOrders
        expr: exchange:order_entry_seconds:p99 > 0.25
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'One order in a hundred takes more than {{ $value | humanizeDuration }}'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: GatewayBehind
        expr: exchange_gateway_lag_events > 10000
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: 'Reads at {{ $labels.instance }} are {{ $value }} events behind'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: MarketDataDown
        expr: up{job="market-data"} == 0 or exchange_market_data_journal_up == 0
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: 'Market data publisher {{ $labels.instance }} does not publish'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: AccountsDown
        expr: up{job="accounts"} == 0
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: 'The accounts service at {{ $labels.instance }} does not answer'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: MailNotSent
        expr: exchange_mail_up == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The accounts service at {{ $labels.instance }} cannot send e-mail'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: RedisDown
        expr: exchange_market_data_redis_up == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} cannot write to Redis'
          runbook: docs/operators/runbook.md#gateways-and-market-data
      - alert: WebhooksStalled
        expr: exchange_webhooks_up == 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The webhook sender at {{ $labels.instance }} gets no work from a gateway'
          runbook: docs/operators/runbook.md#gateways-and-market-data
  - name: ledger-settlement-reconciliation
    rules:
      - alert: NoActiveLedger
        expr: >-
          (max by (exchange) (exchange_ledger_role{state="ACTIVE"})
          or 0 * group by (exchange) (up{job="node"}) or on () vector(0)) == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'No ledger adapter writes to PostgreSQL'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: AdapterDown
        # With the last ledger gone NoActiveLedger sounds, too
        expr: up{job=~"ledger|decoin-gate|vault|webhooks"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The {{ $labels.job }} at {{ $labels.instance }} does not answer'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: LedgerBehind
        expr: exchange_ledger_lag_ms > 30000
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'PostgreSQL is {{ $value }} ms behind the exchange'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: PostgresDown
        expr: exchange_ledger_postgres_up == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} cannot write to PostgreSQL'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: SettlementStopped
        expr: exchange_settlement_state{state="STOPPED"} == 1
        labels: {severity: page}
        annotations:
          summary: 'Settlement has stopped and needs a decision'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: SettlementWaits
        # A ledger adapter that stands by waits for its turn, not for the DeCoin node.
        expr: exchange_settlement_state{state="WAITING"} == 1 and on (exchange, instance) exchange_ledger_role{state="ACTIVE"} == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: 'Settlement has waited for the DeCoin node for 10 min'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: TransfersStuck
        expr: exchange_settlement_stuck_transfers > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'Transfers that are not confirmed: {{ $value }}'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: CustodyShortage
        expr: exchange_settlement_shortage > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The wallets hold {{ $value }} base units of DEC less than customers own'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: NetworkDegraded
        # A ledger adapter that stands by leaves networks alone.
        expr: exchange_network_up == 0 and on (exchange, instance) exchange_ledger_role{state="ACTIVE"} == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: 'Something on {{ $labels.network }} has waited for 10 min, or its reserve for fees is low'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: NetworkAlarm
        expr: exchange_network_alarm > 0
        labels: {severity: page}
        annotations:
          summary: 'Money on {{ $labels.network }} is in danger'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: ItemsHeld
        expr: exchange_held_items > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'A {{ $labels.kind }} has been held for 5 min'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: WithdrawalsPaused
        expr: exchange_withdrawals_paused > 0
        labels: {severity: page}
        annotations:
          summary: 'The withdrawals of an asset are paused'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: ReconciliationDifference
        expr: exchange_reconciliation_differences > 0
        labels: {severity: page}
        annotations:
          summary: 'Differences that reconciliation found: {{ $value }}'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: ReconciliationUnfinished
        expr: exchange_reconciliation_clean == 0
        for: 15m
        labels: {severity: page}
        annotations:
          summary: 'No reconciliation has finished cleanly for 15 min'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: ReconciliationOld
        expr: min by (exchange) (exchange_reconciliation_age_seconds) > 3600
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The last reconciliation finished {{ $value | humanizeDuration }} ago'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: ProofTooOld
        expr: exchange_proof_overdue_seconds > 30
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: 'The proof of reserves is overdue by {{ $value | humanizeDuration }}'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
      - alert: HistoryArchiveFailing
        # A backup or an unfinished reconciliation may delay it for a while.
        expr: exchange_history_maintenance_failures > 0
        for: 180m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has failed to archive or index history for three hours'
          runbook: docs/operators/runbook.md#ledger-settlement-reconciliation
  - name: every-process
    rules:
      - alert: BackupTooOld
        # twice BACKUP_INTERVAL_S: change it with the setting
        expr: up{job="backups"} == 0 or exchange_backup_age_seconds > 2 * 3600
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'Backups at {{ $labels.instance }} have not succeeded for two hours, or do not run'
          runbook: docs/operators/runbook.md#every-process
      - alert: SecondSiteBehind
        # Only the standby beside the replica has a PostgreSQL to follow
        expr: >-
          up{job=~"standby|witness"} == 0 or exchange_standby_lag_ms > 1000 or exchange_standby_failing > 0
          or min by (exchange) (exchange_standby_postgres_lag_ms) > 1000
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The second site is more than a second behind, or a standby or the witness does not run'
          runbook: docs/operators/runbook.md#every-process
      - alert: LeaseAtRisk
        expr: exchange_lease_renewed == 0 or exchange_lease_standbys_missing > 0 or exchange_witness_enrolled == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }}: {{ or $labels.grantor "a grantor" }} does not renew the lease of the first site'
          runbook: docs/operators/runbook.md#every-process
      - alert: WorkerStuck
        expr: exchange_worker_stuck > 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }}: the worker {{ $labels.worker }} is stuck'
          runbook: docs/operators/runbook.md#every-process
      - alert: LongCollections
        # ZGC hardly pauses. When it is short of heap, its cycles run back to back and allocations stall.
        expr: >-
          sum by (exchange, instance, job) (rate(jvm_gc_pause_seconds_sum[1m])) > 0.1
          or sum by (exchange, instance, job) (rate(jvm_gc_concurrent_phase_time_seconds_sum{gc=~"ZGC.*"}[1m])) > 0.7
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }} spends {{ $value | humanizePercentage }} of its time on garbage collection'
          runbook: docs/operators/runbook.md#every-process
      - alert: FilesRunOut
        expr: process_files_open_files / process_files_max_files > 0.8
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }} has {{ $value | humanizePercentage }} of its files open'
          runbook: docs/operators/runbook.md#every-process
      - alert: FrequentRestarts
        # A supervisor restarts a process too quickly for the alerts about missing processes.
        expr: >-
          changes(process_start_time_seconds{component!=""}[1h]) > 2
          or changes(haproxy_process_start_time_seconds[1h]) > 2
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }} has restarted {{ $value }} times within an hour'
          runbook: docs/operators/runbook.md#every-process
      - alert: RestoreNotRehearsed
        expr: exchange_backup_rehearsal_age_seconds > 35 * 86400
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'No backup at {{ $labels.instance }} has been restored for 35 days'
          runbook: docs/operators/runbook.md#every-process

  - name: capacity
    rules:
      - alert: CapacityNearlyFull
        # Deposit ids are a sliding window, which is normally full. Pacing keeps requests below 80 %.
        expr: >-
          max by (exchange, resource) (exchange_capacity_used{resource!="deposit_ids"} / exchange_capacity_limit) >= 0.8
          or max by (exchange, resource) (exchange_capacity_used{resource="requests"} / exchange_capacity_limit) >= 0.6
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The exchange uses {{ $value | humanizePercentage }} of its limit of {{ $labels.resource }}'
          runbook: docs/operators/runbook.md#capacity
      - alert: ConnectionsNearlyFull
        expr: >-
          (exchange_gateway_sockets{kind!="overflow"} / exchange_gateway_sockets_limit
          or label_replace(exchange_gateway_subscriptions / exchange_gateway_subscriptions_limit, "kind", "subscriptions", "", "")
          or label_replace(exchange_gateway_buffered_bytes / exchange_gateway_buffer_limit_bytes, "kind", "buffers", "", "")
          ) >= 0.8
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'Gateway {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its limit for {{ $labels.kind }}'
          runbook: docs/operators/runbook.md#capacity
      - alert: HeapTooSmall
        expr: exchange_heap_needed_bytes > exchange_heap_max_bytes
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }} needs a heap of {{ $value | humanize1024 }}B'
          runbook: docs/operators/runbook.md#capacity
      - alert: HeapStarved
        expr: exchange_heap_starved == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }} is out of heap'
          runbook: docs/operators/runbook.md#capacity
      - alert: HeapNearlyFull
        expr: exchange_heap_live_bytes / exchange_heap_max_bytes > 0.8
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.job }} {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap after garbage collection'
          runbook: docs/operators/runbook.md#capacity

  - name: infrastructure
    rules:
      - alert: VolumeFillingUp
        expr: >-
          exchange:volume_free_bytes / exchange:volume_size_bytes < 0.4
          and predict_linear(exchange:volume_free_bytes[6h], 4 * 86400) < 0
        for: 60m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.mountpoint }} at {{ $labels.instance }} will be full within four days'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: VolumeNearlyFull
        # Backups are pruned so that a tenth of their disk stays free.
        expr: >-
          exchange:volume_free_bytes / exchange:volume_size_bytes < 0.07
          or exchange_backup_disk_free_bytes / exchange_backup_disk_total_bytes < 0.07
        for: 5m
        labels: {severity: page}
        annotations:
          summary: '{{ or $labels.mountpoint "The backup folder" }} at {{ $labels.instance }} has only {{ $value | humanizePercentage }} free'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: CertificateExpiring
        # Certbot and cert-manager renew a 90-day certificate 30 days before it expires.
        expr: probe_ssl_earliest_cert_expiry{job="certificate"} - time() < 14 * 86400
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'The certificate at {{ $labels.instance }} expires in {{ $value | humanizeDuration }}'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: CertificateAboutToExpire
        expr: probe_ssl_earliest_cert_expiry{job="certificate"} - time() < 2 * 86400
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The certificate at {{ $labels.instance }} has expired, or will within two days'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: BalancerDown
        expr: up{job="balancer"} == 0
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: 'Load balancer {{ $labels.instance }} does not respond'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: BalancerWithoutGateway
        expr: haproxy_backend_active_servers{job="balancer", proxy="rest"} == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: 'Load balancer {{ $labels.instance }} reaches no healthy gateway'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: BalancerNearlyFull
        expr: haproxy_process_current_connections{job="balancer"} / haproxy_process_max_connections >= 0.8
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'Load balancer {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its connections'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: PostgresStandbyMissing
        expr: exchange_postgres_standbys_missing > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'A standby does not follow PostgreSQL'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: PostgresFailoverAtRisk
        expr: >-
          up{job=~"patroni|etcd"} == 0 or etcd_server_has_leader{job="etcd"} == 0
          or patroni_postgres_running == 0 or patroni_is_paused == 1 or patroni_cluster_unlocked == 1
          or sum by (exchange) (patroni_sync_standby) < 2
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: 'PostgreSQL may not survive another failure: check {{ or $labels.job "the standbys" }} at {{ or $labels.instance "all hosts" }}'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: WalArchivingFailing
        expr: exchange_postgres_archiving_failing == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'PostgreSQL cannot archive its WAL'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: PostgresWraparoundAtRisk
        # Only NaN differs from itself: the active adapter can write, but cannot read the ages.
        expr: >-
          exchange_postgres_transaction_id_age > 1e9 or exchange_postgres_multixact_id_age > 1e9
          or (exchange_postgres_transaction_id_age != exchange_postgres_transaction_id_age
          and on (exchange, instance) exchange_ledger_role{state="ACTIVE"} == 1
          and on (exchange, instance) exchange_ledger_postgres_up == 1)
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: 'The age of the oldest id in PostgreSQL is {{ $value | humanize }}; it stops writing at 2.1G'
          runbook: docs/operators/runbook.md#infrastructure
      - alert: MonitoringImpaired
        # If Prometheus or Alertmanager is down altogether, only the silence of watchdog.yml shows it.
        expr: >-
          up{job=~"prometheus|alertmanager|host|certificate"} == 0 or probe_success{job="certificate"} == 0
          or prometheus_config_last_reload_successful == 0 or alertmanager_config_last_reload_successful == 0
          or increase(prometheus_rule_evaluation_failures_total[5m]) > 0
          or increase(prometheus_notifications_errors_total[5m]) > 0
          or increase(alertmanager_notifications_failed_total[15m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'Alerts may be missed: check {{ $labels.job }} {{ $labels.instance }}'
          runbook: docs/operators/runbook.md#infrastructure
