package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * Reconciles a restored backup, without the chains. It takes two steps, because the ledger catches up with the restored
 * node while settlement's records stay at the restore point. Writes nothing; not thread safe.
 */
public final class BackupReconciler {
    private final Report report = new Report(true, () -> {});
    private final RunScope scope;

    public BackupReconciler(final DataSource dataSource) {
        scope = new RunScope(true, new Database(dataSource), null, SliceSize.DEFAULT);
    }

    /** Compares the ledger's DEC with settlement's records. Call this before the ledger reads the journal. */
    public void checkRestorePoint() throws SQLException {
        final int chain = scope.read(DecoinRecords::chain);
        if (chain >= 0) {
            scope.reading().change(connection -> DecoinRecords.totals(connection, chain, report));
        }
    }

    /** Compares the ledger with the state machine and with itself, and returns the result of both steps. */
    public Report finish(final BalanceSource balances) throws InterruptedException {
        final Run run = new Run(scope, ScanRunner.UNLIMITED, report);
        for (final Scan scan : Reconciler.ledgerScans(scope, new ClusterBalances(balances))) {
            run.scan(scan);
        }
        run.scan(new MovementScan(scope));
        report.note("the chains have moved on since the backup, and were not compared");
        return report.end("");
    }
}
