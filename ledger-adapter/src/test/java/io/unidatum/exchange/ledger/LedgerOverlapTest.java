package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every event is stored exactly once while a ledger that is behind has several batches in flight. */
@Slow
class LedgerOverlapTest {
    private static final int BATCH_ROWS = 30;
    private static final int BACKLOG_EVENTS = 160;
    private static final Set<WriteStep> STEPS = EnumSet.range(WriteStep.BEFORE_POSITION, WriteStep.AFTER_COMMIT);

    /** The connections take batches in turn, starting with the first, so this many overlaps precede a batch on each. */
    private static final int ON_SECOND_CONNECTION = 1;

    private static final int ON_THIRD_CONNECTION = 2;
    private static final int ON_FIRST_CONNECTION = 3;

    private static final String LOCKS =
            " FROM pg_locks WHERE database = (SELECT oid FROM pg_database WHERE datname = current_database())";
    private static final String SESSION_WITH_KEY = LOCKS + " AND locktype = 'advisory' AND objsubid = 2 AND objid = ";
    private static final String WRITERS_OF_ORDERS =
            "SELECT pid" + LOCKS + " AND relation = 'order_rows'::regclass AND mode = 'RowExclusiveLock' AND granted";

    /** An operator's function that records how much of each trade's resting order it sees as filled. */
    private static final String NOTE_FUNCTION = """
            CREATE TABLE seen (filled_quantity bigint);
            CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
              INSERT INTO seen SELECT max(filled_quantity) FROM orders WHERE order_id = NEW.maker_order_id;
              RETURN NULL;
            END $$""";

    private static final String NOTE_TRIGGER =
            "CREATE TRIGGER note AFTER INSERT ON trades FOR EACH ROW EXECUTE FUNCTION note()";

    private final ScriptedMarket market = new ScriptedMarket();
    private final Overlaps overlaps = new Overlaps();
    private TestJournal journal = market.journal();
    private TestPostgres postgres = TestPostgres.shared();
    private String database;

    @BeforeEach
    void createDatabase() {
        database = postgres.createDatabase();
        market.open();
    }

    @Test
    void shouldWriteRandomTradingOnSeveralConnectionsAndThenCloseTheExtraOnes() throws SQLException {
        configure("default_transaction_isolation = 'repeatable read'");
        final RandomExchange exchange = new RandomExchange(5, EncodingVersions.LAST);
        exchange.run(400);
        journal = exchange.journal();

        try (StepwiseLedger ledger = ledger(overlaps)) {
            catchUp(ledger);

            assertThat(overlaps.total).isPositive();
            assertThat(ledger.writer.state().reloads()).isZero();
            await().until(() -> query("SELECT" + SESSION_WITH_KEY + ExtraConnection.MARK_KEY)
                    .isEmpty());
        }
        assertExact();
    }

    @Test
    void shouldWriteEverythingOnceWhenOnlyOneOfThreeConnectionsBreaks() throws SQLException {
        try (StepwiseLedger ledger = ledger(overlaps)) {
            for (final String age : List.of("ASC", "DESC")) {
                for (final int overlapsBefore :
                        List.of(ON_SECOND_CONNECTION, ON_THIRD_CONNECTION, ON_FIRST_CONNECTION)) {
                    final Term term = start(ledger);
                    overlaps.arm(WriteStep.AFTER_ORDERS, overlapsBefore, () -> endOneExtraConnection(age));
                    stayBehindUntil(
                            ledger,
                            () -> overlaps.hasFired() && ledger.terms.current().orElse(null) != term);
                }
            }
            catchUp(ledger);

            assertThat(ledger.writer.state().reloads()).isZero();
        }
        assertExact();
    }

    @Test
    void shouldKeepThreeBatchesInFlightWhileItIsBehind() throws SQLException {
        try (StepwiseLedger ledger = ledger(overlaps)) {
            start(ledger);
            stayBehindUntil(ledger, () -> overlaps.mostInFlight >= 3 && overlaps.total > 10);
            catchUp(ledger);
        }
        assertThat(overlaps.mostInFlight).isEqualTo(3);
        assertExact();
    }

    @Test
    void shouldWriteEverythingOnceWhenTheAdapterDiesAtEachStep() throws SQLException {
        for (final WriteStep step : STEPS) {
            final StepwiseLedger dying = ledger(overlaps);
            overlaps.arm(step, ON_FIRST_CONNECTION, () -> {
                throw new SuddenDeath();
            });

            assertThatThrownBy(() -> stayBehindUntil(dying, () -> false)).isInstanceOf(SuddenDeath.class);

            final long stored = Long.parseLong(
                    query("SELECT sequence FROM journal_position").get(0));
            assertThat(ExpectedTables.differences(journal, stored, postgres, database))
                    .as("%s", step)
                    .isEmpty();
            query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database()"
                    + " AND application_name LIKE 'exchange-ledger %'");
        }
        try (StepwiseLedger ledger = ledger(overlaps)) {
            catchUp(ledger);
        }
        assertExact();
    }

    @Test
    void shouldWriteEverythingOnceWhenTheConnectionsBreakAtEachStep() throws SQLException {
        try (StepwiseLedger ledger = ledger(overlaps)) {
            for (final int key : List.of(LedgerStore.LOCK_KEY, ExtraConnection.MARK_KEY)) {
                surviveAtEachStep(
                        ledger, () -> assertThat(query("SELECT pg_terminate_backend(pid)" + SESSION_WITH_KEY + key))
                                .isNotEmpty());
            }
        }
    }

    @Test
    void shouldWriteEverythingOnceWhenPostgresIsKilledAtEachStep() throws SQLException {
        try (TestPostgres victim = TestPostgres.own()) {
            postgres = victim;
            database = victim.createDatabase();
            try (StepwiseLedger ledger = ledger(overlaps)) {
                surviveAtEachStep(ledger, this::crashPostgres);
            }
        }
    }

    @Test
    void shouldGoOnThoughEveryCopyOnTheSecondConnectionFailsMidway() throws SQLException {
        postgres.execute(database, "CREATE SEQUENCE failures");
        try (StepwiseLedger ledger = ledger(WriteStep.Listener.NONE)) {
            final Term term = start(ledger);

            failOnSecondConnection(ledger, "order_rows", "RAISE unique_violation");
            failOnSecondConnection(ledger, "trades", "RAISE unique_violation");
            assertThat(ledger.terms.current()).containsSame(term);

            failOnSecondConnection(ledger, "order_rows", "PERFORM pg_terminate_backend(pg_backend_pid())");
        }
        assertExact();
    }

    @Test
    void shouldWriteOneBatchAtATimeIfPostgresRefusesASecondConnection() throws SQLException {
        try (StepwiseLedger ledger = ledger(WriteStep.Listener.NONE)) {
            final Term term = start(ledger);
            postgres.execute("postgres", "ALTER DATABASE " + database + " ALLOW_CONNECTIONS false");
            market.trade(30);

            catchUp(ledger);

            assertThat(ledger.terms.current()).containsSame(term);
            postgres.execute("postgres", "ALTER DATABASE " + database + " ALLOW_CONNECTIONS true");
        }
        assertExact();
    }

    @Test
    void shouldShowAnOperatorsTriggerAllEarlierRows() throws SQLException {
        try (StepwiseLedger ledger = ledger(overlaps)) {
            start(ledger);
            postgres.execute(database, NOTE_FUNCTION + "; " + NOTE_TRIGGER);
            market.trade(30);

            catchUp(ledger);
        }
        assertThat(query("SELECT count(*) FROM seen WHERE filled_quantity > 0")).containsExactly("30");
    }

    @Test
    void shouldNoticeATriggerThatIsCreatedDuringABacklog() throws SQLException {
        try (StepwiseLedger ledger = ledger(overlaps)) {
            start(ledger);
            postgres.execute(database, NOTE_FUNCTION);
            stayBehindUntil(ledger, () -> overlaps.total > 0);

            final CompletableFuture<Void> created = CompletableFuture.runAsync(() -> {
                try {
                    postgres.execute(database, NOTE_TRIGGER);
                } catch (final SQLException ex) {
                    throw new IllegalStateException(ex);
                }
            });
            stayBehindUntil(ledger, created::isDone);
            created.join();
            market.trade(30);
            catchUp(ledger);
        }
        assertThat(query("SELECT count(*) >= 30 AND bool_and(coalesce(filled_quantity, 0) > 0) FROM seen"))
                .containsExactly("t");
        assertExact();
    }

    @Test
    void shouldReplaceAPausedAdapterAndLetItCommitNoBatch() throws SQLException {
        for (final WriteStep step :
                List.of(WriteStep.BEFORE_POSITION, WriteStep.AFTER_ORDERS, WriteStep.BEFORE_COMMIT)) {
            try (StepwiseLedger successor = ledger(WriteStep.Listener.NONE);
                    StepwiseLedger stale = ledger(overlaps)) {
                final long[] batches = new long[1];
                overlaps.arm(step, ON_SECOND_CONNECTION, () -> {
                    batches[0] = stale.writer.state().batchesWritten();
                    query("UPDATE ledger_lease SET renewed_at = '-infinity' RETURNING token");
                    catchUp(successor);
                    query("UPDATE ledger_lease SET renewed_at = 'infinity' RETURNING token");
                });

                stayBehindUntil(stale, overlaps::hasFired);
                stale.stepUntil(() -> stale.writer.state().role() == WriterState.Role.STANDBY);

                assertThat(stale.writer.state().batchesWritten()).as("%s", step).isEqualTo(batches[0]);
                catchUp(successor);
            }
        }
        assertExact();
    }

    /** A connection can break silently, or while its commit waits for a standby, and leave its locks held. */
    @Test
    void shouldEndTheSessionOfItsOwnSecondConnectionThatHasBroken() throws SQLException {
        final LedgerContext context = LedgerContexts.of(postgres, database);
        try (ExtraConnection broken = new ExtraConnection(PostgresAccess.direct(context));
                StepwiseLedger ledger = new StepwiseLedger(context, journal, WriteStep.Listener.NONE)) {
            Sql.execute(broken.request(), "SELECT FROM ledger_term FOR SHARE");

            catchUp(ledger);
        }
        assertExact();
    }

    @Test
    void shouldGiveWayToASessionThatWaitsForOneBatchAndBlocksTheOther() throws Exception {
        // PostgreSQL cannot see all of these cycles, so the ledger must not depend on it for any.
        configure("deadlock_timeout = '1h'");
        final Map<WriteStep, String> firstLocks = Map.of(
                WriteStep.BEFORE_POSITION, "SELECT FROM journal_position FOR UPDATE",
                WriteStep.BEFORE_ROWS, "SELECT",
                WriteStep.AFTER_LEDGER, "LOCK balances");
        try (StepwiseLedger ledger = ledger(overlaps);
                Connection other = postgres.connect(database)) {
            final Term term = start(ledger);
            for (final Map.Entry<WriteStep, String> firstLock : firstLocks.entrySet()) {
                final FutureTask<Void> lockOrders = new FutureTask<>(() -> {
                    Sql.execute(other, "LOCK order_rows; COMMIT");
                    return null;
                });
                overlaps.arm(firstLock.getKey(), ON_SECOND_CONNECTION, () -> {
                    Sql.execute(other, "BEGIN; " + firstLock.getValue());
                    Daemons.start("other-session", lockOrders);
                    await().until(() -> !query("SELECT" + LOCKS + " AND mode = 'AccessExclusiveLock' AND NOT granted")
                            .isEmpty());
                });

                stayBehindUntil(ledger, lockOrders::isDone);

                lockOrders.get();
            }
            catchUp(ledger);
            assertThat(ledger.terms.current()).containsSame(term);
        }
        assertExact();
    }

    @Test
    void shouldCreatePartitionsBetweenOverlaps() throws SQLException {
        try (StepwiseLedger ledger = ledger(overlaps)) {
            final Term term = start(ledger);
            market.trade(40);
            for (int jump = 0; jump < 2; jump++) {
                // The writer creates partitions only two months ahead.
                market.script().later(TimeUnit.DAYS.toNanos(100));
                final long lastBefore = journal.end().sequence();
                stayBehindUntil(ledger, () -> ledger.committed() > lastBefore && overlaps.inARow > 0);
            }
            market.cancelAll();
            catchUp(ledger);

            assertThat(ledger.terms.current()).containsSame(term);
        }
        assertThat(query("SELECT DISTINCT tableoid FROM order_rows")).hasSize(3);
        assertExact();
    }

    @Test
    void shouldLetHistoryBeArchivedWhileItIsBehind(@TempDir final Path folder) throws Exception {
        market.trade(10);
        market.script().later(TimeUnit.DAYS.toNanos(40));
        market.trade(1);
        final Instant december = Instant.parse("2023-12-01T00:00:00Z");
        try (StepwiseLedger ledger = ledger(overlaps)) {
            final Term term = start(ledger);
            postgres.execute(database, """
                    INSERT INTO reconciliation_runs
                      (started_at, finished_at, complete_history, sequence, balances, differences, report)
                    SELECT now(), now(), true, sequence, 0, 0, '' FROM journal_position""");
            stayBehindUntil(ledger, () -> overlaps.inARow > 0);

            try (HistoryArchive archive = HistoryArchive.open(postgres.connections(database), folder, step -> {})) {
                final FutureTask<Integer> archiving = new FutureTask<>(() -> archive.archive(december));
                Daemons.start("archiving", archiving);
                stayBehindUntil(ledger, archiving::isDone);

                assertThat(archiving.get()).isOne();
                catchUp(ledger);
                assertThat(ledger.terms.current()).containsSame(term);
                assertThat(archive.restore(Instant.EPOCH, december)).isOne();
            }
        }
        assertExact();
    }

    private void surviveAtEachStep(final StepwiseLedger ledger, final Fault fault) throws SQLException {
        for (final WriteStep step : STEPS) {
            final Term term = start(ledger);
            overlaps.arm(step, ON_SECOND_CONNECTION, fault);
            stayBehindUntil(
                    ledger, () -> overlaps.hasFired() && ledger.terms.current().orElse(null) != term);
        }
        catchUp(ledger);
        assertThat(ledger.writer.state().reloads()).isZero();
        assertExact();
    }

    private void endOneExtraConnection(final String age) throws SQLException {
        final String one = "SELECT pid FROM pg_stat_activity WHERE pid IN (SELECT pid" + SESSION_WITH_KEY
                + ExtraConnection.MARK_KEY + ") ORDER BY backend_start " + age + " LIMIT 1";
        assertThat(query("SELECT pg_terminate_backend((" + one + "))")).containsExactly("t");
    }

    private void failOnSecondConnection(final StepwiseLedger ledger, final String table, final String failure)
            throws SQLException {
        final String check = """
                ALTER SEQUENCE failures RESTART;
                CREATE FUNCTION fail() RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
                  IF EXISTS (SELECT %s AND pid = pg_backend_pid()) AND nextval('failures') %% 2 = 0 THEN
                    %s;
                  END IF;
                  RETURN true;
                END $$;
                ALTER TABLE %s ADD CHECK (fail())""";
        postgres.execute(database, check.formatted(SESSION_WITH_KEY + ExtraConnection.MARK_KEY, failure, table));
        market.trade(20);
        catchUp(ledger);
        assertThat(query("SELECT last_value >= 2 FROM failures")).containsExactly("t");
        postgres.execute(database, "DROP FUNCTION fail CASCADE");
    }

    private StepwiseLedger ledger(final WriteStep.Listener steps) {
        final LedgerContext context = LedgerContexts.of(postgres, database);
        context.maxBatchRows = BATCH_ROWS;
        return new StepwiseLedger(context, journal, steps);
    }

    /** Lets the adapter become active and catch up, and returns its term. */
    private Term start(final StepwiseLedger ledger) {
        catchUp(ledger);
        ledger.stepUntil(() -> ledger.terms.current().isPresent());
        return ledger.terms.current().orElseThrow();
    }

    /** Trades faster than the ledger writes until the condition holds. */
    private void stayBehindUntil(final StepwiseLedger ledger, final BooleanSupplier condition) {
        ledger.stepUntil(() -> {
            while (journal.end().sequence() - ledger.received() < BACKLOG_EVENTS) {
                market.trade(5);
            }
            ledger.readAhead();
            return condition.getAsBoolean();
        });
    }

    private void catchUp(final StepwiseLedger ledger) {
        ledger.stepUntil(() -> {
            ledger.readAhead();
            return ledger.committed() == journal.end().sequence();
        });
    }

    private void configure(final String setting) throws SQLException {
        postgres.execute("postgres", "ALTER DATABASE " + database + " SET " + setting);
    }

    private void crashPostgres() {
        try {
            postgres.kill();
            postgres.restart();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private List<String> query(final String sql) throws SQLException {
        return postgres.query(database, sql);
    }

    private void assertExact() throws SQLException {
        assertThat(ExpectedTables.differences(journal, journal.end().sequence(), postgres, database))
                .isEmpty();
    }

    @FunctionalInterface
    private interface Fault {
        void cause() throws SQLException;
    }

    /** Counts the commits at which PostgreSQL shows another batch in flight, and causes a fault after some. */
    private final class Overlaps implements WriteStep.Listener {
        private int total;
        private int inARow;
        private int mostInFlight;
        private WriteStep previous;
        private WriteStep faultyStep;
        private int overlapsBefore;
        private Fault fault;

        void arm(final WriteStep step, final int newOverlapsBefore, final Fault newFault) {
            faultyStep = step;
            overlapsBefore = newOverlapsBefore;
            fault = newFault;
            inARow = 0;
        }

        boolean hasFired() {
            return faultyStep == null;
        }

        @Override
        public void reached(final WriteStep step) throws SQLException {
            if (step == WriteStep.BEFORE_POSITION && previous != WriteStep.AFTER_COMMIT) {
                inARow = 0;
            }
            previous = step;
            if (step == faultyStep && inARow >= overlapsBefore) {
                faultyStep = null;
                fault.cause();
            } else if (step == WriteStep.BEFORE_COMMIT) {
                final int inFlight = query(WRITERS_OF_ORDERS).size();
                mostInFlight = Math.max(mostInFlight, inFlight);
                final boolean overlaps = inFlight > 1;
                inARow = overlaps ? inARow + 1 : 0;
                total += overlaps ? 1 : 0;
            }
        }
    }

    /** Simulates kill -9: production code never catches it. */
    private static final class SuddenDeath extends Error {
        private static final long serialVersionUID = 1L;
    }
}
