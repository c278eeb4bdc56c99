package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.CommandFailedException;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes when the ledger has all events that the cluster had at the start of a term. Payments wait for that moment. A
 * restored database shows withdrawals as open that have ended since, and learns of the restore only from the journal.
 */
final class CatchUpWatch implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(CatchUpWatch.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final CommandGateway cluster;
    private final Terms terms;
    private final LongSupplier committed;
    private Term term;
    private long target;
    private long notBeforeNs = System.nanoTime();

    CatchUpWatch(final CommandGateway cluster, final Terms terms, final LongSupplier committed) {
        this.cluster = cluster;
        this.terms = terms;
        this.committed = committed;
    }

    @Override
    public int doWork() {
        final Term current = terms.current().orElse(null);
        if (current == null || !current.isBehind()) {
            return 0;
        }
        if (current != term && tryReadTarget()) {
            term = current;
        }
        if (current == term && committed.getAsLong() >= target) {
            current.behind(false);
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "ledger-catch-up";
    }

    private boolean tryReadTarget() {
        if (!cluster.isConnected() || System.nanoTime() - notBeforeNs < 0) {
            return false;
        }
        try {
            target = cluster.balances(0, TIMEOUT_NS).sequence();
            return true;
        } catch (final CommandFailedException | IllegalStateException ex) {
            // The acknowledgements report a cluster that does not respond.
            LOGGER.debug("event=journal_end_unknown reason=\"{}\"", ex.getMessage());
            notBeforeNs = System.nanoTime() + RETRY_NS;
            return false;
        }
    }
}
