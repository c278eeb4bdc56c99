package io.unidatum.exchange.custody.withdrawals;

import io.unidatum.exchange.custody.session.CustodyContext;
import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.LedgerBarrier;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import java.sql.SQLException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks withdrawals, assigns them to their payers, and refunds the stopped ones. It has a thread of its own, so that
 * the outage of a chain delays none of this.
 */
public final class WithdrawalScreeningAgent implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(WithdrawalScreeningAgent.class);

    private final CustodyContext context;
    private final CommandGateway cluster;
    private final DataSource dataSource;
    private final Terms terms;
    private final OpenItems open;
    private final WithdrawalChecks checks;
    private final WithdrawalRefunds refunds;
    private Term term;
    private Database database;
    private WithdrawalAssignments assignments;
    private long nextMs = Long.MIN_VALUE;

    /**
     * Creates the agent.
     *
     * @param cluster null if the adapter has no key for the cluster.
     * @param executor runs the refunds, which block.
     */
    public WithdrawalScreeningAgent(
            final CustodyContext context,
            final CommandGateway cluster,
            final Executor executor,
            final DataSource dataSource,
            final Terms terms) {
        this.context = context;
        this.cluster = cluster;
        this.dataSource = dataSource;
        this.terms = terms;
        open = new OpenItems(OpenItems.WITHDRAWALS + " OR " + WithdrawalClaims.MAY_BE_LOST, context.pollMs);
        checks = new WithdrawalChecks(context.checks);
        refunds = new WithdrawalRefunds(new ClusterCommands(
                context.guard(cluster), executor, context.retryMs, context.commandTimeoutMs, () -> {}, () -> {}));
    }

    @Override
    public int doWork() {
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        final Term now = terms.current().orElse(null);
        if (now == null || nowMs < nextMs) {
            return 0;
        }
        if (now != term) {
            term = now;
            database = new Database(dataSource, now);
            assignments = new WithdrawalAssignments(
                    context.paidAssets(), database, new LedgerBarrier(cluster, database, context.readWaitMs));
        }
        final int outcomes = refunds.collect();
        try {
            if (!assignments.isNew() && !open.areAnyOpen(database, nowMs)) {
                return outcomes;
            }
            return outcomes + checks.doWork(database) + assignments.doWork() + refunds.doWork(database, nowMs);
        } catch (final SQLException ex) {
            LOGGER.warn("event=checks_wait message=\"{}\"", ex.getMessage());
            nextMs = nowMs + context.retryMs;
            return 0;
        }
    }

    @Override
    public String roleName() {
        return "withdrawal-checks";
    }
}
