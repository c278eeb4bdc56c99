package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.network.NetworkSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/** Reconciles a network alone, without a cluster. */
public final class NetworkReports {
    private NetworkReports() {}

    public static Report of(final NetworkSettings network, final DataSource dataSource, final boolean isComplete)
            throws SQLException, InterruptedException {
        final Report report = new Report(isComplete, () -> {});
        final Database database = new Database(dataSource);
        // The slices are so small that every test crosses their boundaries.
        final RunScope scope = new RunScope(isComplete, database, database, new SliceSize(1, 10));
        new NetworkCheck(List.of(network), scope, Duration.ofMillis(50))
                .run(new Run(scope, ScanRunner.UNLIMITED, report));
        return report.end("");
    }
}
