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
        new NetworkCheck(List.of(network), new Database(dataSource), Duration.ofMillis(50)).run(report, true);
        return report.end("");
    }
}
