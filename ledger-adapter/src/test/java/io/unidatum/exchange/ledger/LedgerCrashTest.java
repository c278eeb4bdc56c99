package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that every event is stored exactly once after a crash at any step of a batch. */
class LedgerCrashTest {
    private static final int OTHER_LOCK = 42;
    private static final long HELD_INTERVAL_NS = TimeUnit.MINUTES.toNanos(10);

    private final ScriptedMarket market = new ScriptedMarket();
    private final TestJournal journal = market.journal();
    private final AtomicLong skippedNs = new AtomicLong();
    private TestPostgres postgres = TestPostgres.shared();
    private String database;

    @BeforeEach
    void createDatabase() throws SQLException {
        database = postgres.createDatabase();
        market.open();
    }

    @Test
    @Slow
    void shouldWriteEverythingOnceWhenTheAdapterDiesAtEachStep() throws SQLException {
        dieAtEachStep();

        catchUp();

        assertThat(differences(journal.end().sequence())).isEmpty();
        assertThat(postgres.query(database, "SELECT count(*) > 0 FROM order_rows"))
                .containsExactly("t");
    }

    @Test
    @Slow
    void shouldWriteEverythingOnceWhenTheConnectionBreaksAtEachStep() throws SQLException {
        final FaultScript faults = new FaultScript(() -> {
            dropConnections();
            throw new SQLException("the connection broke");
        });
        try (StepwiseLedger ledger = new StepwiseLedger(LedgerContexts.of(postgres, database), journal, faults)) {
            surviveEachStep(ledger, faults);
            assertThat(ledger.writer.state().reloads()).isZero();
        }
    }

    @Test
    @Slow
    void shouldWriteEverythingOnceWhenPostgresIsKilledAtEachStep() throws SQLException, IOException {
        try (TestPostgres victim = TestPostgres.own()) {
            postgres = victim;
            database = victim.createDatabase();
            final FaultScript faults = new FaultScript(this::crashPostgres);
            try (StepwiseLedger ledger = new StepwiseLedger(LedgerContexts.of(victim, database), journal, faults)) {
                trade();
                ledger.catchUp(journal);
                surviveEachStep(ledger, faults);
            }
            try (StepwiseLedger ledger = holdBatchBack()) {
                crashPostgres();
                assertThat(differences(ledger.committed())).isEmpty();
                market.cancelAll();

                ledger.stepUntil(() -> {
                    skippedNs.addAndGet(HELD_INTERVAL_NS);
                    return ledger.committed() == journal.end().sequence();
                });
            }
            assertThat(differences(journal.end().sequence())).isEmpty();
        }
    }

    @Test
    void shouldWriteEverythingOnceWhenTheAdapterDiesWhileItHoldsABatchBack() throws SQLException {
        trade();
        catchUp();
        try (StepwiseLedger dying = holdBatchBack()) {
            dropConnections();
            assertThat(differences(dying.committed())).isEmpty();
        }
        market.cancelAll();

        catchUp();

        assertThat(differences(journal.end().sequence())).isEmpty();
    }

    @Test
    @Slow
    void shouldNotWriteWhenAnotherWriterWasFaster() throws SQLException {
        market.trade(20);
        final boolean[] interfere = {true};
        try (StepwiseLedger slower = new StepwiseLedger(LedgerContexts.of(postgres, database), journal, step -> {
            // Let another adapter, which does not see this one's lock, write between the read and the update of the
            // position.
            if (step == WriteStep.BEFORE_POSITION && interfere[0]) {
                interfere[0] = false;
                journal.limit(journal.frames().size() / 2);
                try (StepwiseLedger faster = new StepwiseLedger(
                        LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE, OTHER_LOCK)) {
                    faster.stepUntil(() -> faster.committed() == lastVisibleSequence());
                }
                journal.limit(Integer.MAX_VALUE);
            }
        })) {
            slower.catchUp(journal);
        }
        assertThat(interfere[0]).isFalse();
        assertThat(differences(journal.end().sequence())).isEmpty();
    }

    @Test
    @Slow
    void shouldStandByWhileAnotherAdapterWritesAndContinueWhenItEnds() throws SQLException {
        market.trade(20);
        try (StepwiseLedger second =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
            try (StepwiseLedger first =
                    new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
                first.catchUp(journal);
                second.stepUntil(() -> second.writer.state().role() == WriterState.Role.STANDBY);
                market.trade(20);
                first.catchUp(journal);
                assertThat(second.writer.state().batchesWritten()).isZero();
            }
            market.trade(20);
            second.catchUp(journal);
        }
        assertThat(differences(journal.end().sequence())).isEmpty();
    }

    @Test
    @Slow
    void shouldRewriteRowsThatARestoredBackupLacks() throws SQLException {
        market.trade(20);
        final String backup = database + "_backup";
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
            ledger.catchUp(journal);
            ledger.writer.onClose();
            postgres.execute("postgres", "ALTER DATABASE " + database + " ALLOW_CONNECTIONS false");
            dropConnections();
            postgres.execute("postgres", "CREATE DATABASE " + backup + " TEMPLATE " + database);
            postgres.execute("postgres", "ALTER DATABASE " + database + " ALLOW_CONNECTIONS true");
            market.trade(20);
            ledger.catchUp(journal);
            dropConnections();
            postgres.execute("postgres", "DROP DATABASE " + database + " WITH (FORCE)");
            postgres.execute("postgres", "ALTER DATABASE " + backup + " RENAME TO " + database);
            market.trade(20);
            ledger.catchUp(journal);
        }
        assertThat(differences(journal.end().sequence())).isEmpty();
    }

    @Test
    @Slow
    void shouldStopOnADatabaseOfAnotherJournal() throws SQLException {
        market.trade(20);
        catchUp();
        final ScriptedMarket other = new ScriptedMarket();
        other.script().stateHash(1).end();
        other.open();
        other.trade(40);
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), other.journal(), WriteStep.Listener.NONE)) {
            ledger.stepUntil(() -> ledger.fault() != null);
            assertThat(ledger.fault()).hasMessageContaining("right database");
        }
        assertThat(differences(journal.end().sequence())).isEmpty();
    }

    @Test
    @Slow
    void shouldStopAtAnEventItDoesNotKnow() throws SQLException {
        market.trade(5);
        final long known = journal.end().sequence();
        market.script().unknown().end();
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
            ledger.stepUntil(() -> ledger.fault() != null);
            assertThat(ledger.fault()).hasMessageContaining("newer version");
        }
        assertThat(storedSequence()).isLessThanOrEqualTo(known);
    }

    @Test
    @Slow
    void shouldStopWhenRowsHaveBeenDeleted() throws SQLException {
        market.trade(20);
        catchUp();
        postgres.execute(database, "DELETE FROM order_rows");
        market.cancelAll();
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
            ledger.stepUntil(() -> ledger.fault() != null);
            assertThat(ledger.fault()).hasMessageContaining("damaged");
        }
    }

    @Test
    @Slow
    void shouldRefuseToChangeAppendOnlyTables() throws SQLException {
        market.trade(20);
        catchUp();
        for (final String table : List.of("trades", "entry_rows", "deposits", "admin_audit")) {
            assertThatThrownBy(() -> postgres.execute(database, "DELETE FROM " + table))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("append-only");
        }
    }

    private void dieAtEachStep() throws SQLException {
        for (final WriteStep deadlyStep : WriteStep.values()) {
            trade();
            final StepwiseLedger dying = new StepwiseLedger(LedgerContexts.of(postgres, database), journal, step -> {
                if (step == deadlyStep) {
                    throw new SuddenDeath();
                }
            });

            assertThatThrownBy(() -> dying.stepUntil(() -> dying.fault() != null))
                    .as("%s", deadlyStep)
                    .isInstanceOf(SuddenDeath.class);

            // Its session is still open, so these queries also show that it cannot keep readers waiting.
            assertThat(differences(storedSequence())).as("%s", deadlyStep).isEmpty();
            dropConnections();
        }
    }

    private void surviveEachStep(final StepwiseLedger ledger, final FaultScript faults) throws SQLException {
        for (final WriteStep step : WriteStep.values()) {
            trade();
            faults.steps.add(step);

            ledger.catchUp(journal);

            assertThat(faults.steps).isEmpty();
            assertThat(differences(journal.end().sequence())).as("%s", step).isEmpty();
        }
    }

    /** Returns an active adapter that has read the whole journal, but holds its newest events back. */
    private StepwiseLedger holdBatchBack() {
        final StepwiseLedger ledger = new StepwiseLedger(
                LedgerContexts.of(postgres, database),
                journal,
                WriteStep.Listener.NONE,
                LedgerStore.LOCK_KEY,
                new BatchPace(HELD_INTERVAL_NS),
                () -> System.nanoTime() + skippedNs.get());
        trade();
        ledger.stepUntil(() -> ledger.received() == journal.end().sequence()
                && ledger.writer.state().role() == WriterState.Role.ACTIVE);
        assertThat(ledger.committed()).isLessThan(ledger.received());
        return ledger;
    }

    /** Fills and cancels earlier orders, ends new ones within their batch, and leaves some open. */
    private void trade() {
        market.trade(15);
        market.cancelAll();
        market.trade(5);
    }

    private void crashPostgres() {
        try {
            postgres.kill();
            postgres.restart();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void catchUp() {
        try (StepwiseLedger ledger =
                new StepwiseLedger(LedgerContexts.of(postgres, database), journal, WriteStep.Listener.NONE)) {
            ledger.catchUp(journal);
        }
    }

    private long lastVisibleSequence() {
        return journal.frames().get(journal.frames().size() / 2 - 1).after().sequence();
    }

    private long storedSequence() throws SQLException {
        return Long.parseLong(postgres.query(database, "SELECT sequence FROM journal_position")
                .get(0));
    }

    private List<String> differences(final long sequence) throws SQLException {
        return ExpectedTables.differences(journal, sequence, postgres, database);
    }

    private void dropConnections() throws SQLException {
        postgres.execute(
                "postgres",
                "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE datname = '" + database
                        + "' AND pid <> pg_backend_pid()");
    }

    @FunctionalInterface
    private interface Fault {
        void cause() throws SQLException;
    }

    /** Causes a fault once at each of its steps, in their order. */
    private record FaultScript(Fault fault, Queue<WriteStep> steps) implements WriteStep.Listener {
        FaultScript(final Fault fault) {
            this(fault, new ArrayDeque<>());
        }

        @Override
        public void reached(final WriteStep step) throws SQLException {
            if (step == steps.peek()) {
                steps.remove();
                fault.cause();
            }
        }
    }

    /** Simulates kill -9: production code never catches it. */
    private static final class SuddenDeath extends Error {
        private static final long serialVersionUID = 1L;
    }
}
