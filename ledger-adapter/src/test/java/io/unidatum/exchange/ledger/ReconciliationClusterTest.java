package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.audit.reconciliation.Reconciliation;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.SAME_THREAD)
@Slow
class ReconciliationClusterTest {
    /** Enough accounts to fill several pages of balances, which are requested concurrently. */
    private static final int ACCOUNTS = 60;

    private static final String FULL_RUNS =
            "SELECT balances, differences FROM reconciliation_runs WHERE complete_history AND problem IS NULL";

    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldCompareEveryBalanceOfARealClusterOnSchedule() throws Exception {
        final String database = postgres.createDatabase();
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(ACCOUNTS);
            final Reconciliation reconciliation =
                    new Reconciliation(Duration.ofMillis(50), null, List.of(), Set::of, false);
            final LedgerContext context = LedgerContexts.of(postgres, database);
            context.members = cluster.members();
            context.adapterKey = cluster.adapterKey();
            context.companions.add(reconciliation);

            try (LedgerAdapter adapter = LedgerAdapter.launch(context)) {
                await().until(() -> !postgres.query(database, FULL_RUNS).isEmpty());
                assertThat(postgres.query(database, FULL_RUNS))
                        .isEqualTo(postgres.query(database, "SELECT count(*), 0 FROM balances WHERE available > 0"));

                postgres.execute(
                        database, "UPDATE balances SET available = available - 1, held = 1 WHERE asset_id = 1");
                await().until(() -> reconciliation.health().toMap().get("differences"), Long.valueOf(ACCOUNTS)::equals);
                assertThat(adapter.fault()).isNull();
            }
        }
    }
}
