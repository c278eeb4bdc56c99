package io.unidatum.exchange.node;

import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import java.util.Map;
import java.util.function.Supplier;

/** Exposes the fields of a node's {@code /health} response as metrics. */
final class NodeMetrics {
    private NodeMetrics() {}

    static Metrics of(final Supplier<Map<String, Object>> health) {
        final Metrics metrics = new Metrics("node");
        final HealthMetrics fields = new HealthMetrics(metrics, health)
                .gauge("exchange_node_up", "1 if the node is up and the cluster has a leader", "status")
                .gauge("exchange_node_member_id", "The member's number", "memberId")
                .states(
                        "exchange_node_role",
                        "1 for the node's current role",
                        "role",
                        "LEADER",
                        "FOLLOWER",
                        "CANDIDATE")
                .gauge("exchange_node_election", "1 during an election", "election")
                .counter("exchange_node_elections_total", "Elections since the node's start", "elections")
                .gauge("exchange_node_last_election_ms", "Duration of the last election", "lastElectionMs")
                .gauge("exchange_node_term", "Leadership term", "term")
                .gauge("exchange_node_commit_position", "Bytes of the log that are committed", "commitPosition")
                .gauge("exchange_node_service_position", "Bytes of the log that are executed", "servicePosition")
                .gauge("exchange_node_sequence", "Sequence of the last event", "lastSequence")
                .counter("exchange_node_orders_total", "Orders accepted since the node's start", "orders")
                .counter("exchange_node_trades_total", "Trades since the node's start", "trades")
                .gauge("exchange_node_open_orders", "Orders that can still trade", "openOrders")
                .gauge("exchange_node_journal_position", "Bytes of the event journal written", "journalPosition")
                .gauge("exchange_node_recorded_position", "Bytes of the event journal recorded", "recordedPosition")
                .gauge(
                        "exchange_node_journal_live",
                        "1 if the journal is written, 0 while it is replayed",
                        "journalLive")
                .gauge("exchange_node_sessions", "Sessions with the cluster", "sessions")
                .counter("exchange_node_egress_dropped_total", "Responses that a slow session lost", "egressDropped")
                .gauge("exchange_node_journal_lag_bytes", "Journal written but not recorded yet", "journalLagBytes")
                .counter(
                        "exchange_node_journal_back_pressured_total",
                        "Frames that the archive did not accept at once",
                        "journalBackPressured")
                .counter(
                        "exchange_node_egress_back_pressured_total",
                        "Responses that a session did not accept at once",
                        "egressBackPressured")
                .gauge(
                        "exchange_node_clock_skew_ms",
                        "How far the node's clock is ahead of the exchange's time",
                        "clockSkewMs")
                .gauge(
                        "exchange_node_snapshot_pause_ms",
                        "How long matching paused for the last snapshot",
                        "snapshotPauseMs")
                .counter("exchange_node_snapshots_total", "Snapshots taken since the node's start", "snapshots")
                .gauge(
                        "exchange_node_snapshot_age_seconds",
                        "Age of the newest snapshot, or of the process if it has none",
                        "snapshotAgeSeconds")
                .gauge("exchange_node_snapshots_kept", "Snapshots that the node could start from", "snapshotsKept")
                .gauge("exchange_node_floor_sequence", "Last event that no consumer needs", "floorSequence")
                .gauge("exchange_node_floor_position", "Journal position after that event", "floorPosition")
                .gauge("exchange_node_journal_start", "Position at which the node's journal begins", "journalStart")
                .gauge("exchange_node_log_start", "Position at which the node's log begins", "logStart")
                .gauge("exchange_node_disk_used_bytes", "Disk space that the node uses", "diskUsedBytes")
                .gauge("exchange_node_disk_limit_bytes", "Disk space that the node may use", "diskLimitBytes")
                .gauge("exchange_node_disk_scarce", "1 while the node's disk is nearly full", "diskScarce")
                .gauge("exchange_node_file_damaged", "1 while the node runs with a damaged file", "damaged")
                .gauge(
                        "exchange_node_order_entry_suspended",
                        "1 while the nodes' disks are too full for new orders",
                        "orderEntrySuspended")
                .gauge("exchange_node_facts_age_ms", "Age of the state machine's last report", "factsAgeMs");
        for (final Resource resource : Resource.values()) {
            final String label = resource.label();
            fields.gauge(
                    "exchange_capacity_limit", "Limit of a resource", "capacity.limits." + label, "resource", label);
            fields.gauge("exchange_capacity_used", "Use of a resource", "capacity.usage." + label, "resource", label);
        }
        return metrics;
    }
}
