package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the paused assets for health and metrics, whose readers must not wait for PostgreSQL. */
final class PauseWatch implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(PauseWatch.class);

    private final Database database;
    private final long intervalNs;
    private long nextNs = System.nanoTime();
    private volatile CustodyHealth health = CustodyHealth.INITIAL;

    PauseWatch(final Database database, final long intervalMs) {
        this.database = database;
        intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
    }

    /** Returns a health report that is degraded if withdrawals of any asset are paused. Thread safe. */
    CustodyHealth health() {
        return health;
    }

    @Override
    public int doWork() {
        if (System.nanoTime() - nextNs >= 0) {
            nextNs = System.nanoTime() + intervalNs;
            try {
                health = database.transact(PauseWatch::read);
            } catch (final SQLException ex) {
                // Keep the last result, so that a database outage does not clear the alert. The ledger reports the
                // outage itself.
                LOGGER.debug("event=pauses_not_read reason=\"{}\"", ex.getMessage());
            }
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "withdrawal-pauses";
    }

    private static CustodyHealth read(final Connection connection) throws SQLException {
        final List<String> reasons = WithdrawalPauses.reasons(connection);
        if (reasons.isEmpty()) {
            return new CustodyHealth(Diagnosis.UP, 0, Map.of());
        }
        return new CustodyHealth(
                Diagnosis.degraded(
                        String.join("; ", reasons) + ". See 'exchange manual reconciliation#paused-withdrawals'"),
                WithdrawalPauses.assets(connection).size(),
                Map.of());
    }
}
