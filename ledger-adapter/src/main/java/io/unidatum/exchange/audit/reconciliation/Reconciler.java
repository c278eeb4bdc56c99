package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.network.NetworkSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * Compares the state machine, the ledger and the chains while trading continues. A run consists of independent parts:
 * one that fails is reported, and the others still run.
 *
 * <p>Not thread safe. Calls block, and write nothing unless checkpoints are requested.
 */
public final class Reconciler {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final ClusterBalances cluster;
    private final DataSource dataSource;
    private final DecoinNodeClient node;
    private final List<NetworkSettings> networks;

    /**
     * Creates a reconciler.
     *
     * @param dataSource the ledger's database. It should be pooled, because each slice uses its own transactions.
     * @param node the DeCoin node's client, or null if there is no DeCoin node.
     * @param networks the Bitcoin and EVM networks to reconcile.
     */
    public Reconciler(
            final BalanceSource source,
            final DataSource dataSource,
            final DecoinNodeClient node,
            final List<NetworkSettings> networks) {
        this.cluster = new ClusterBalances(source);
        this.dataSource = dataSource;
        this.node = node;
        this.networks = List.copyOf(networks);
    }

    /**
     * Runs a reconciliation to its end.
     *
     * @param completeHistory true to add up all entries and movements; false to rely on the checkpoints.
     * @param remember whether to store progress, and checkpoints for the sums that match.
     * @return the report, which includes the reason if the run could not finish.
     */
    public Report run(final boolean completeHistory, final boolean remember) {
        final Database database = new Database(dataSource);
        final RunScope scope = new RunScope(completeHistory, database, remember ? database : null, SliceSize.DEFAULT);
        return run(scope, ScanRunner.UNLIMITED, () -> {});
    }

    Report run(final RunScope scope, final Duration limitPerScan, final Runnable onProgress) {
        final Report report = new Report(scope.isFull(), onProgress);
        final Run run = new Run(scope, limitPerScan, report);
        try {
            // Check that PostgreSQL is available, so that an outage ends the run here instead of causing a timeout in
            // every part.
            scope.read(LedgerSums::sequence);
            for (final Scan scan : ledgerScans(scope, cluster)) {
                run.scan(scan);
            }
            report.attempt(() -> new DecoinComparison(scope, node).run(run));
            new NetworkCheck(networks, scope, RETRY_DELAY).run(run);
            report.attempt(() -> UncomparedNetworks.report(scope, networks, report));
            report.attempt(() -> ClosedAccountFunds.note(scope, report));
            scope.reading().transact(WithdrawalPauses::reasons).forEach(report::note);
            return report.end("");
        } catch (final SQLException ex) {
            return report.end(FailureText.describe(ex));
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            return report.end("interrupted");
        }
    }

    /** Returns the scans that verify everything that quick runs take from checkpoints. */
    List<Scan> fullScans(final RunScope scope) {
        final List<Scan> scans = new ArrayList<>(ledgerScans(scope, cluster));
        scans.addAll(new DecoinComparison(scope, node).scans());
        scans.addAll(new NetworkCheck(networks, scope, RETRY_DELAY).scans());
        return scans;
    }

    static List<Scan> ledgerScans(final RunScope scope, final ClusterBalances cluster) {
        final List<Scan> scans = new ArrayList<>(List.of(
                new EventScan(scope), new TradeScan(scope), new BalanceScan(scope, cluster), new SupplyScan(scope)));
        if (scope.isFull()) {
            scans.add(new HoldScan(scope));
        }
        return scans;
    }
}
