package io.unidatum.exchange.custody;

import io.unidatum.exchange.ledger.cluster.ClusterCommands;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.agrona.concurrent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Screens withdrawals on a dedicated thread, so that a network outage does not delay them. DEC is excluded while DeCoin
 * settlement is enabled, because it must first be checked on chain for payments missing from the records.
 */
final class WithdrawalScreeningAgent implements Agent {
    private static final Logger LOGGER = LoggerFactory.getLogger(WithdrawalScreeningAgent.class);

    private final WithdrawalChecks checks;
    private final DataSource dataSource;
    private final Terms terms;
    private final long retryMs;
    private Term term;
    private Database database;
    private long nextMs;

    WithdrawalScreeningAgent(
            final CustodyContext context,
            final ClusterCommands commands,
            final DataSource dataSource,
            final Terms terms) {
        checks = new WithdrawalChecks(
                context.checks,
                commands,
                context.routes.isEmpty() ? "true" : "a.name <> 'DEC'",
                // Assets that the vault pays are refunded by their network's thread, which checks with the vault first.
                "a.name <> ALL ('{" + String.join(",", context.vaultAssets()) + "}')",
                (id, address, nowMs) -> true,
                new OpenItems(OpenItems.WITHDRAWALS, context.pollMs),
                context.pollMs);
        this.dataSource = dataSource;
        this.terms = terms;
        retryMs = context.retryMs;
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
        }
        try {
            return checks.doWork(database, nowMs);
        } catch (final SQLException ex) {
            LOGGER.warn("event=checks_wait message=\"{}\"", ex.getMessage());
            nextMs = nowMs + retryMs;
            return 0;
        }
    }

    @Override
    public String roleName() {
        return "withdrawal-checks";
    }
}
