package io.unidatum.exchange.ledger.cluster;

import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until the ledger has every event that the cluster has acknowledged so far. A payer passes the barrier before it
 * pays, because the missing events may block an account, cancel a withdrawal or reveal a restore. Thread safe.
 *
 * @param cluster null if the adapter has no key for the cluster.
 */
public record LedgerBarrier(CommandGateway cluster, Database database, long timeoutMs) {
    private static final Logger LOGGER = LoggerFactory.getLogger(LedgerBarrier.class);

    /** Blocks until the ledger has caught up. Returns false if that cannot be established within the timeout. */
    public boolean await() {
        if (cluster == null) {
            return false;
        }
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        final long deadlineNs = System.nanoTime() + timeoutNs;
        try {
            final long end = cluster.journalEnd(timeoutNs);
            final LedgerProgress.Request request =
                    () -> database.unfenced().transact(connection -> LedgerProgress.request(connection, end));
            return LedgerProgress.await(request, end, deadlineNs - System.nanoTime()) >= end;
        } catch (final CommandFailedException | IllegalStateException | SQLException ex) {
            // The ledger's own health reports a cluster or a database that does not respond.
            LOGGER.debug("event=journal_end_unknown reason=\"{}\"", ex.getMessage());
            return false;
        }
    }
}
