package io.unidatum.exchange.ledger.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.ExpectedTables;
import io.unidatum.exchange.ledger.JournalAcknowledger;
import io.unidatum.exchange.ledger.LedgerAdapter;
import io.unidatum.exchange.ledger.LedgerContext;
import io.unidatum.exchange.ledger.LedgerContexts;
import io.unidatum.exchange.ledger.RecordingGateway;
import io.unidatum.exchange.ledger.ScriptedMarket;
import io.unidatum.exchange.ledger.StepwiseLedger;
import io.unidatum.exchange.ledger.TestJournal;
import io.unidatum.exchange.ledger.WriteStep;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Test;

/**
 * Tests a PostgreSQL that is slow, full, failed over or restored. The adapter must wait, report the problem and lose
 * nothing.
 */
@Slow
class LedgerFaultTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final ScriptedMarket market = new ScriptedMarket();
    private final TestJournal journal = market.journal();
    private final TestPostgres postgres = TestPostgres.shared();

    /** Raises PostgreSQL's own disk-full error in the middle of a batch. */
    @Test
    void shouldWaitWhileTheDiskIsFullAndContinueWhenThereIsRoom() throws Exception {
        final String database = openWithRows(postgres);
        final LedgerContext ctx = LedgerContexts.of(postgres, database);
        ctx.maxBatchRows = 100;
        try (LedgerAdapter adapter = launch(ctx)) {
            awaitWritten(adapter);
            obstruct(
                    database,
                    "RAISE EXCEPTION 'could not extend file \"base/1/2\": No space left on device' USING ERRCODE ="
                            + " 'disk_full'");
            market.trade(100);
            // Poll, because the reported problem clears briefly each time the adapter reconnects.
            await().atMost(DEADLINE).untilAsserted(() -> {
                final Map<String, Object> health = adapter.health().toMap();
                assertThat(String.valueOf(health.get("postgresProblem"))).contains("No space left");
                assertThat(health).containsEntry("postgres", "DOWN").containsEntry("status", "DEGRADED");
            });
            assertThat(ExpectedTables.differences(journal, adapter.committedSequence(), postgres, database))
                    .isEmpty();
            postgres.execute(database, "DROP TRIGGER obstacle ON trades");
            awaitWritten(adapter);
            assertThat(adapter.health().toMap()).containsEntry("postgres", "UP").containsEntry("lag", 0L);
        }
        assertNoDifferences(postgres, database);
    }

    @Test
    void shouldReportSlowPostgresAndCatchUp() throws Exception {
        final String database = openWithRows(postgres);
        final LedgerContext ctx = LedgerContexts.of(postgres, database);
        ctx.maxBatchRows = 100;
        try (LedgerAdapter adapter = launch(ctx)) {
            awaitWritten(adapter);
            obstruct(database, "PERFORM pg_advisory_xact_lock(4711)");
            try (Connection blocker = postgres.connect(database);
                    Statement statement = blocker.createStatement()) {
                statement.execute("SELECT pg_advisory_lock(4711)");
                market.trade(5);
                awaitProblem(adapter, "not been answered");
            }
            postgres.execute(database, "DROP TRIGGER obstacle ON trades");
            market.trade(100);
            awaitWritten(adapter);
            assertThat(adapter.health().toMap()).containsEntry("postgres", "UP");
        }
        assertNoDifferences(postgres, database);
    }

    @Test
    void shouldContinueAtTheReplicaWithEverythingThatWasAcknowledged() throws Exception {
        try (TestPostgres primary = TestPostgres.own();
                TestPostgres replica = primary.synchronousReplica()) {
            final String database = openWithRows(primary);
            final LedgerContext context = LedgerContexts.of(primary, database);
            context.postgres.host = "127.0.0.1:" + primary.port() + ",127.0.0.1:" + replica.port();
            context.callTimeoutS = 2;
            context.maxBatchRows = 100;

            try (LedgerAdapter adapter = launch(context)) {
                awaitWritten(adapter);
                final long flushed = adapter.committedSequence();
                final String term = "SELECT token FROM ledger_term";
                final List<String> before = primary.query(database, term);

                // Without the replica no commit is confirmed, so the adapter must not advance.
                replica.kill();
                market.trade(20);
                await().atMost(DEADLINE)
                        .until(() -> "DOWN".equals(adapter.health().toMap().get("postgres")));
                // Timed-out calls keep running in PostgreSQL. The adapter must not mistake those sessions for another
                // adapter.
                await().atMost(DEADLINE)
                        .until(() -> !primary.query(database, term).equals(before));
                assertThat(adapter.health().toMap())
                        .containsEntry("postgres", "DOWN")
                        .containsEntry("status", "DEGRADED");
                assertThat(adapter.committedSequence()).isEqualTo(flushed);
                replica.restart();
                awaitWritten(adapter);

                final AtomicBoolean goesOn = new AtomicBoolean(true);
                final Thread trading = new Thread(() -> {
                    while (goesOn.get()) {
                        // Limit the backlog, so that a slow disk can catch up afterwards.
                        if (journal.end().sequence() - adapter.committedSequence() < 2_000) {
                            market.trade(1);
                        } else {
                            LockSupport.parkNanos(1_000_000);
                        }
                    }
                });
                trading.start();
                final long start = adapter.committedSequence();
                await().atMost(DEADLINE).until(() -> adapter.committedSequence() > start + 200);
                primary.kill();
                final long acknowledged = adapter.committedSequence();
                goesOn.set(false);
                trading.join();
                replica.promote();
                assertThat(sequence(replica, database)).isGreaterThanOrEqualTo(acknowledged);
                awaitWritten(adapter);
                assertThat(adapter.fault()).isNull();
            }
            assertNoDifferences(replica, database);
        }
    }

    /** The journal is retained for longer than backups, so the lost rows and acknowledgements are written again. */
    @Test
    void shouldFillUpADatabaseRestoredFromLastNight() throws Exception {
        final String database = openWithRows(postgres);
        final String backup = database + "_night";
        try (LedgerAdapter adapter = launch(LedgerContexts.of(postgres, database))) {
            awaitWritten(adapter);
        }
        final long night = journal.end().sequence();
        postgres.execute("postgres", "CREATE DATABASE " + backup + " TEMPLATE " + database);
        market.trade(50);
        final RecordingGateway cluster = new RecordingGateway();
        final StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE);
        final JournalAcknowledger acknowledger =
                new JournalAcknowledger(cluster, ledger.writer::state, () -> true, SystemNanoClock.INSTANCE);
        try (ledger) {
            ledger.catchUp(journal);
            acknowledger.doWork();
            postgres.execute("postgres", "DROP DATABASE " + database + " WITH (FORCE)");
            postgres.execute("postgres", "ALTER DATABASE " + backup + " RENAME TO " + database);
            journal.limit(0);
            ledger.stepUntil(() -> ledger.committed() == night);
            acknowledger.doWork();
            journal.limit(Integer.MAX_VALUE);
            market.trade(10);
            ledger.catchUp(journal);
            assertThat(ledger.writer.state().reloads()).isEqualTo(1);
        }
        assertThat(cluster.sequences).hasSize(2);
        assertThat(cluster.sequences.get(1)).isEqualTo(night);
        assertNoDifferences(postgres, database);
    }

    /** Makes some initial trades and creates a database for them. */
    private String openWithRows(final TestPostgres server) throws SQLException {
        market.open();
        market.trade(20);
        return server.createDatabase();
    }

    private void obstruct(final String database, final String what) throws SQLException {
        postgres.execute(
                database,
                "CREATE FUNCTION obstacle() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN " + what
                        + "; RETURN NULL; END $$;"
                        + " CREATE TRIGGER obstacle BEFORE INSERT ON trades FOR EACH STATEMENT EXECUTE FUNCTION"
                        + " obstacle()");
    }

    private LedgerAdapter launch(final LedgerContext context) {
        return LedgerAdapter.launch(context, journal, WriteStep.Listener.NONE);
    }

    private static void awaitProblem(final LedgerAdapter adapter, final String part) {
        await().atMost(DEADLINE).until(() -> adapter.health()
                .toMap()
                .getOrDefault("postgresProblem", "")
                .toString()
                .contains(part));
    }

    private void awaitWritten(final LedgerAdapter adapter) {
        await().atMost(DEADLINE)
                .pollInterval(20, TimeUnit.MILLISECONDS)
                .until(() -> adapter.committedSequence() == journal.end().sequence());
    }

    private static long sequence(final TestPostgres server, final String database) throws SQLException {
        return Long.parseLong(
                server.query(database, "SELECT sequence FROM journal_position").get(0));
    }

    private void assertNoDifferences(final TestPostgres server, final String database) throws SQLException {
        assertThat(ExpectedTables.differences(journal, journal.end().sequence(), server, database))
                .isEmpty();
    }
}
