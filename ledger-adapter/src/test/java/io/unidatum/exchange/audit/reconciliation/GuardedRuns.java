package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.decoin.node.DecoinNodeClient;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.HeldDecisions;
import io.unidatum.exchange.ledger.held.HeldItem;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.network.NetworkSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;

/** Runs quick reconciliations of the chains on demand, and lets them pause withdrawals as the scheduled ones do. */
public final class GuardedRuns {
    private final RunScope scope;
    private final Database database;
    private final SolvencyGuard guard;

    public GuardedRuns(final DataSource dataSource, final boolean hasDemoBalances) {
        database = new Database(dataSource);
        scope = new RunScope(false, database, database, SliceSize.DEFAULT);
        guard = new SolvencyGuard(database, hasDemoBalances);
    }

    public Report run(final List<NetworkSettings> networks, final Set<String> recovered)
            throws SQLException, InterruptedException {
        final Report report = new Report(false, () -> {});
        new NetworkCheck(networks, scope, Duration.ZERO).run(new Run(scope, ScanRunner.UNLIMITED, report));
        guard.onRun(report.coverage(), recovered);
        return report.end("");
    }

    public void run(final DecoinNodeClient node) throws SQLException, InterruptedException {
        final Report report = new Report(false, () -> {});
        new DecoinComparison(scope, node).run(new Run(scope, ScanRunner.UNLIMITED, report));
        guard.onRun(report.coverage(), Set.of(DecoinComparison.NETWORK));
    }

    public Set<String> paused() throws SQLException {
        return database.transact(WithdrawalPauses::assets);
    }

    /** Records one operator's decision to resume withdrawals of all assets. */
    public void release(final String operator) throws SQLException {
        database.change(connection -> {
            for (final HeldDecisions.Entry entry : HeldDecisions.list(connection)) {
                if (entry.kind() == HeldItem.Kind.PAUSE) {
                    HeldDecisions.decide(connection, entry.number(), HeldItem.State.RELEASED, operator, "");
                }
            }
        });
    }
}
