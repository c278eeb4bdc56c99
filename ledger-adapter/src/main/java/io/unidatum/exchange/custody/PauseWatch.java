package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.ledger.held.WithdrawalPauses.Pause;
import io.unidatum.exchange.runtime.health.Diagnosis;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the paused assets for health and metrics, whose readers must not wait for PostgreSQL. */
final class PauseWatch implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(PauseWatch.class);

    private final Database database;
    private final long intervalNs;
    private long nextNs = System.nanoTime();
    private volatile List<Pause> pauses;

    PauseWatch(final Database database, final long intervalMs) {
        this.database = database;
        intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
    }

    /** Returns a health report that is degraded if withdrawals of any asset are paused. Thread safe. */
    CustodyHealth health() {
        final List<Pause> known = pauses;
        if (known == null) {
            return CustodyHealth.INITIAL;
        }
        final Diagnosis diagnosis = known.isEmpty()
                ? Diagnosis.UP
                : Diagnosis.degraded(known.stream().map(Pause::text).collect(Collectors.joining("; "))
                        + ". See 'exchange manual reconciliation#paused-withdrawals'");
        return new CustodyHealth(diagnosis, known.size(), Map.of());
    }

    @Override
    public int doWork() {
        if (System.nanoTime() - nextNs >= 0) {
            nextNs = System.nanoTime() + intervalNs;
            try {
                pauses = database.transact(WithdrawalPauses::open);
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
}
