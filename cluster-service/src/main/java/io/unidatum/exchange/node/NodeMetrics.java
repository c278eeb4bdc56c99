package io.unidatum.exchange.node;

import io.unidatum.exchange.node.clock.ClockVerdict;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.NodeHealth;
import java.util.function.Supplier;

/** Exposes the fields of a node's {@code /health} response as metrics. */
final class NodeMetrics {
    private NodeMetrics() {}

    static Metrics of(final Supplier<NodeHealth> health) {
        final Metrics metrics = new Metrics("node");
        final HealthMetrics<NodeHealth> fields = HealthMetrics.of(metrics, health)
                .gauge("exchange_node_up", "1 if the node is up and the cluster has a leader", NodeHealth::status)
                .gauge("exchange_node_member_id", "The member's number", NodeHealth::memberId)
                .states(
                        "exchange_node_role",
                        "1 for the node's current role",
                        NodeHealth::role,
                        "LEADER",
                        "FOLLOWER",
                        "CANDIDATE")
                .gauge("exchange_node_election", "1 during an election", node -> node.consensus()
                        .election())
                .counter("exchange_node_elections_total", "Elections since the node's start", node -> node.consensus()
                        .elections())
                .gauge("exchange_node_last_election_ms", "Duration of the last election", node -> node.consensus()
                        .lastElectionMs())
                .gauge("exchange_node_term", "Leadership term", node -> node.consensus()
                        .term())
                .gauge("exchange_node_commit_position", "Bytes of the log that are committed", node -> node.consensus()
                        .commitPosition())
                .gauge("exchange_node_service_position", "Bytes of the log that are executed", node -> node.consensus()
                        .servicePosition())
                .gauge("exchange_node_sequence", "Sequence of the last event", node -> node.journal()
                        .lastSequence())
                .counter("exchange_node_orders_total", "Orders accepted since the node's start", node -> node.trading()
                        .orders())
                .counter("exchange_node_trades_total", "Trades since the node's start", node -> node.trading()
                        .trades())
                .gauge("exchange_node_open_orders", "Orders that can still trade", node -> node.trading()
                        .openOrders())
                .gauge("exchange_node_journal_position", "Bytes of the event journal written", node -> node.journal()
                        .journalPosition())
                .gauge("exchange_node_recorded_position", "Bytes of the event journal recorded", node -> node.journal()
                        .recordedPosition())
                .gauge(
                        "exchange_node_journal_live",
                        "1 if the journal is written, 0 while it is replayed",
                        node -> node.journal().journalLive())
                .gauge("exchange_node_sessions", "Sessions with the cluster", node -> node.flow()
                        .sessions())
                .counter("exchange_node_egress_dropped_total", "Responses that a slow session lost", node -> node.flow()
                        .egressDropped())
                .gauge("exchange_node_journal_lag_bytes", "Journal written but not recorded yet", node -> node.flow()
                        .journalLagBytes())
                .counter(
                        "exchange_node_journal_back_pressured_total",
                        "Frames that the archive did not accept at once",
                        node -> node.flow().journalBackPressured())
                .counter(
                        "exchange_node_egress_back_pressured_total",
                        "Responses that a session did not accept at once",
                        node -> node.flow().egressBackPressured())
                .gauge(
                        "exchange_node_clock_skew_ms",
                        "How far the node's clock is ahead of the exchange's time",
                        node -> node.flow().clockSkewMs())
                .gauge(
                        "exchange_node_clock_wrong",
                        "1 if the node cannot lead, because the others do not confirm its clock",
                        NodeMetrics::isClockWrong)
                .gauge(
                        "exchange_node_time_ahead_seconds",
                        "How far the exchange's time is ahead of the node's clock, if a majority confirms that clock",
                        NodeMetrics::timeAheadSeconds)
                .gauge(
                        "exchange_node_snapshot_pause_ms",
                        "How long matching paused for the last snapshot",
                        node -> node.snapshot().snapshotPauseMs())
                .counter(
                        "exchange_node_snapshots_total",
                        "Snapshots taken since the node's start",
                        node -> node.snapshot().snapshots())
                .gauge(
                        "exchange_node_snapshot_age_seconds",
                        "Age of the newest snapshot, or of the process if it has none",
                        node -> node.snapshot().snapshotAgeSeconds())
                .gauge("exchange_node_snapshots_kept", "Snapshots that the node could start from", node -> node.disk()
                        .snapshotsKept())
                .gauge(
                        "exchange_node_snapshot_mismatches",
                        "Other nodes whose snapshot differs from this node's at the same position",
                        node -> node.disk().snapshotMismatches())
                .gauge("exchange_node_floor_sequence", "Last event that no consumer needs", node -> node.disk()
                        .floorSequence())
                .gauge("exchange_node_floor_position", "Journal position after that event", node -> node.disk()
                        .floorPosition())
                .gauge(
                        "exchange_node_journal_held_bytes",
                        "Journal older than the margin that a consumer has not acknowledged",
                        node -> node.disk().journalHeldBytes())
                .gauge("exchange_node_journal_start", "Position at which the node's journal begins", node -> node.disk()
                        .journalStart())
                .gauge("exchange_node_log_start", "Position at which the node's log begins", node -> node.disk()
                        .logStart())
                .gauge("exchange_node_disk_used_bytes", "Disk space that the node uses", node -> node.disk()
                        .diskUsedBytes())
                .gauge("exchange_node_disk_limit_bytes", "Disk space that the node may use", node -> node.disk()
                        .diskLimitBytes())
                .gauge("exchange_node_disk_scarce", "1 while the node's disk is nearly full", node -> node.disk()
                        .diskScarce())
                .gauge("exchange_node_file_damaged", "1 while the node runs with a damaged file", node -> node.disk()
                        .damaged())
                .gauge(
                        "exchange_node_order_entry_suspended",
                        "1 while the nodes' disks are too full for new orders",
                        node -> node.disk().orderEntrySuspended())
                .gauge("exchange_node_facts_age_ms", "Age of the state machine's last report", NodeHealth::factsAgeMs);
        final HealthMetrics<NodeHealth.Resources> capacity =
                fields.part(node -> node.trading().capacity());
        for (final Resource resource : Resource.values()) {
            final String label = resource.label();
            capacity.gauge(
                    "exchange_capacity_limit",
                    "Limit of a resource",
                    all -> all.limits().get(label),
                    "resource",
                    label);
            capacity.gauge(
                    "exchange_capacity_used",
                    "Use of a resource",
                    all -> all.usage().get(label),
                    "resource",
                    label);
        }
        return metrics;
    }

    /** A node outside the cluster has no clocks to compare with, and is reported as down instead. */
    private static boolean isClockWrong(final NodeHealth node) {
        final ClockVerdict verdict = ClockVerdict.valueOf(node.flow().clock());
        return node.status() == HealthStatus.UP ? !verdict.mayLead() : verdict == ClockVerdict.WRONG;
    }

    private static Double timeAheadSeconds(final NodeHealth node) {
        return ClockVerdict.valueOf(node.flow().clock()) == ClockVerdict.CONFIRMED
                ? Double.valueOf(Math.max(0, -node.flow().clockSkewMs()) / 1_000.0)
                : null;
    }
}
