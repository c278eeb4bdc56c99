package io.unidatum.exchange.cli.operator.upgrade;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.memory.ProcessReport;
import io.unidatum.exchange.cli.operator.admin.action.AdminAction;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.cli.operator.admin.action.OperatorClient;
import io.unidatum.exchange.cli.operator.admin.cluster.SnapshotPauses;
import io.unidatum.exchange.ledger.migration.LedgerMigration;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Brings the data of an earlier release to the lowest encoding version that is served. The other processes wait for
 * that version, so the ledger is migrated before the switch. Each step shows whether it is done, so an interrupted
 * upgrade is completed by repeating it. Not thread safe.
 */
public final class DataUpgrade {
    /** How far the data has come. */
    public enum Stage {
        /** The data is as an earlier release has left it, except that the ledger may be migrated. */
        OLD,
        /** The version is switched on, but the limits or the snapshot are missing. */
        UNFINISHED,
        /** No step is left, or the exchange has not been set up yet. */
        CURRENT
    }

    private final OperatorClient client;
    private final List<MemberEndpoints> members;
    private final Consumer<String> report;
    private final ClusterCapacity state;

    /** Reads the nodes' state. The client's session proves that the leader has replayed its log. */
    public DataUpgrade(
            final OperatorClient client, final List<MemberEndpoints> members, final Consumer<String> report) {
        this.client = client.atAnyVersion();
        this.members = members;
        this.report = report;
        state = ClusterCapacity.read(members, client.status().lastSequence());
    }

    /**
     * Connects, and makes the steps that are left without any check or question.
     *
     * @param timeoutNs how long to wait for the cluster.
     */
    public static void run(
            final Ed25519Key operator,
            final List<MemberEndpoints> members,
            final String egressHost,
            final long timeoutNs,
            final DataSource ledger,
            final Consumer<String> report)
            throws SQLException {
        try (OperatorClient client = OperatorClient.connect(operator, members, egressHost, timeoutNs)) {
            new DataUpgrade(client, members, report).complete(ledger);
        }
    }

    int version() {
        return state.encodingVersion();
    }

    public Stage stage() {
        if (version() == EncodingVersions.FIRST) {
            return Stage.CURRENT;
        }
        if (version() < EncodingVersions.MIN_SERVED) {
            return Stage.OLD;
        }
        final boolean wouldReplayOldRules = state.nodes().stream()
                .map(ProcessReport::health)
                .map(health -> health.snapshot().snapshotEncodingVersion())
                .anyMatch(version -> version != null && version < EncodingVersions.MIN_SERVED);
        return wouldReplayOldRules || !state.facts().isLimited() ? Stage.UNFINISHED : Stage.CURRENT;
    }

    /**
     * Makes the steps that are left.
     *
     * @throws UserError if a step fails.
     */
    public void complete(final DataSource ledger) throws SQLException {
        if (stage() == Stage.CURRENT) {
            return;
        }
        long sequence = client.status().lastSequence();
        if (stage() == Stage.OLD) {
            report.accept("Migrating the ledger");
            LedgerMigration.run(ledger, step -> report.accept("  " + step));
            sequence = AdminAction.apply(client, AdminRequests.setEncodingVersion(EncodingVersions.MIN_SERVED))
                    .lastSequence();
            report.accept("Encoding version " + EncodingVersions.MIN_SERVED + " is switched on");
        }
        if (ClusterCapacity.setDefaults(client, members, sequence)) {
            report.accept("Default limits apply: 'exchange admin capacity' shows and changes them");
        }
        report.accept("Taking a snapshot");
        SnapshotPauses.request(client, members).report(report);
        report.accept("The data is upgraded");
    }
}
