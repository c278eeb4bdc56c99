package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.cluster.ClusterRollback;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import javax.sql.DataSource;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the ledger end to end, from a three-node cluster's archives to PostgreSQL. */
@Execution(ExecutionMode.SAME_THREAD)
@Slow
class LedgerClusterTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final int ACCOUNTS = 4;
    private static final long ONE = 100_000_000L;

    private final TestPostgres postgres = TestPostgres.shared();
    private final Random random = new Random(3);

    @Test
    void shouldWriteTheClustersJournalOnceOverTheDeathOfTheNodeItReads() throws SQLException {
        final String database = postgres.createDatabase();
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3)) {
            cluster.bootstrap(ACCOUNTS);
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                final int victim;
                try (LedgerAdapter adapter = launch(cluster, database)) {
                    final long before = trade(gateway, 100);
                    awaitWritten(adapter, before);
                    victim = (Integer) ((List<?>) adapter.health().toMap().get("journalMembers")).get(0);
                    cluster.abort(victim);
                    awaitWritten(adapter, trade(gateway, 100));
                }
                final long whileAway = trade(gateway, 20);
                try (LedgerAdapter adapter = launch(cluster, database)) {
                    awaitWritten(adapter, whileAway);
                    assertThat(adapter.health().toMap()).containsEntry("journalVerified", true);
                }
                cluster.awaitSameJournals();
                final TestJournal journal = journal(cluster, (victim + 1) % cluster.size());
                assertThat(journal.end().sequence()).isEqualTo(whileAway);
                assertThat(ExpectedTables.differences(journal, whileAway, postgres, database))
                        .isEmpty();
                assertThat(postgres.query(database, "SELECT * FROM trades")).isNotEmpty();
            }
        }
    }

    @Test
    void shouldAcknowledgeItsPositionToTheCluster() throws SQLException {
        final String database = postgres.createDatabase();
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(ACCOUNTS);
            try (TestSession operator = cluster.connect(cluster.operatorKey())) {
                ExchangeTestCluster.accept(operator, TestCommands.setConsumer("ledger", true));
            }
            final LedgerContext ctx = LedgerContexts.of(postgres, database);
            ctx.members = cluster.members();
            ctx.adapterKey = cluster.adapterKey();
            try (LedgerAdapter adapter = LedgerAdapter.launch(ctx)) {
                await().atMost(DEADLINE)
                        .until(() -> (Long) adapter.health().toMap().get("acknowledgedSequence") > 0);
                // The acknowledgement is itself an event, which reaches the ledger through the journal.
                await().atMost(DEADLINE).until(() -> postgres.query(
                                database,
                                "SELECT count(*) FROM journal_consumers"
                                        + " WHERE consumer = 'ledger' AND sequence > 0 AND enabled")
                        .equals(List.of("1")));
            }
        }
    }

    @Test
    void shouldStartPayoutsOnlyIfTheLeaderHasEveryEventInTheDatabase() throws Exception {
        final String database = postgres.createDatabase();
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(ACCOUNTS);
            final ClusterRollback rollback = ClusterRollback.prepare(cluster);
            // Losing a single frame is the hardest case: the ledger starts reading where the leader's journal ends.
            try (TestSession gateway = cluster.connect(cluster.gatewayKey());
                    LedgerAdapter adapter = launch(cluster, database)) {
                awaitWritten(adapter, trade(gateway, 1));
            }
            final StartRecorder intact = new StartRecorder();
            try (LedgerAdapter adapter = launch(cluster, database, intact)) {
                await().atMost(DEADLINE).until(() -> intact.isStarted);
                assertThat(adapter.fault()).isNull();
            }

            rollback.run();

            final StartRecorder ahead = new StartRecorder();
            try (LedgerAdapter adapter = launch(cluster, database, ahead)) {
                await().atMost(DEADLINE).until(() -> ahead.isStarted || adapter.fault() != null);
                assertThat(ahead.isStarted).isFalse();
                assertThat(adapter.fault()).hasMessageContaining("is ahead of the leader's history");
                assertThat(adapter.health().toMap())
                        .containsEntry("status", "DOWN")
                        .containsEntry("historyLost", true);
            }
        }
    }

    private LedgerAdapter launch(
            final ExchangeTestCluster cluster, final String database, final LedgerCompanion... companions) {
        final LedgerContext ctx = LedgerContexts.of(postgres, database);
        ctx.companions.addAll(List.of(companions));
        ctx.members = cluster.members();
        return LedgerAdapter.launch(ctx);
    }

    private static void awaitWritten(final LedgerAdapter adapter, final long sequence) {
        await().atMost(DEADLINE).until(() -> adapter.committedSequence() >= sequence);
    }

    /** Sends limit orders around 100 USD, and returns the sequence of the last event. */
    private long trade(final TestSession gateway, final int orders) {
        long last = 0;
        for (int i = 0; i < orders; i++) {
            last = ExchangeTestCluster.accept(
                            gateway,
                            TestCommands.limitOrder(
                                    ExchangeTestCluster.FIRST_ACCOUNT + random.nextInt(ACCOUNTS),
                                    ExchangeTestCluster.DEC_USD,
                                    random.nextBoolean() ? Side.BUY : Side.SELL,
                                    (98 + random.nextInt(5)) * ONE,
                                    (1 + random.nextInt(5)) * ONE))
                    .lastSequence();
        }
        return last;
    }

    private static TestJournal journal(final ExchangeTestCluster cluster, final int memberId) {
        final TestJournal journal = new TestJournal();
        cluster.journal(memberId).forEach(frame -> {
            final ByteBuffer bytes = frame.bytes();
            journal.append(new UnsafeBuffer(bytes), 0, bytes.capacity());
        });
        return journal;
    }

    private static final class StartRecorder implements LedgerCompanion {
        private volatile boolean isStarted;

        @Override
        public String name() {
            return "payouts";
        }

        @Override
        public Diagnosis health() {
            return Diagnosis.UP;
        }

        @Override
        public void start(final DataSource dataSource) {
            isStarted = true;
        }

        @Override
        public void close() {}
    }
}
