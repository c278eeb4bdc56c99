package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.TermEndedException;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pauses an adapter and replaces it. It must write nothing when it resumes. */
@Slow
class LedgerFenceTest {
    private static final int TAKE_OVER_MS = 200;

    private final TestPostgres postgres = TestPostgres.shared();
    private final ScriptedMarket market = new ScriptedMarket();
    private final TestJournal journal = market.journal();
    private String database;

    @BeforeEach
    void createDatabase() throws SQLException {
        database = postgres.createDatabase();
        market.open();
    }

    @Test
    void shouldReplaceAnAdapterThatIsPausedAndLetItWriteNothingMore() throws SQLException {
        for (final WriteStep pausedAt :
                List.of(WriteStep.BEFORE_POSITION, WriteStep.BEFORE_COMMIT, WriteStep.AFTER_COMMIT)) {
            final boolean[] isPaused = {false};
            try (StepwiseLedger second = ledger(WriteStep.Listener.NONE);
                    StepwiseLedger first = ledger(step -> {
                        if (step == pausedAt && !isPaused[0]) {
                            isPaused[0] = true;
                            second.catchUp(journal);
                        }
                    })) {
                first.stepUntil(() -> first.writer.state().role() == WriterState.Role.ACTIVE);
                market.trade(20);
                first.stepUntil(() -> first.writer.state().role() == WriterState.Role.STANDBY);

                assertThat(isPaused[0]).as("%s", pausedAt).isTrue();
                assertThat(first.terms.current()).isEmpty();
                market.trade(20);
                second.catchUp(journal);
                assertThat(second.writer.state().role()).isEqualTo(WriterState.Role.ACTIVE);
                assertThat(differences()).as("%s", pausedAt).isEmpty();
            }
        }
    }

    @Test
    void shouldReadAheadAsAStandbyAndTakeOverWithoutRereading() throws SQLException {
        try (StepwiseLedger standby = ledger(60_000, WriteStep.Listener.NONE)) {
            try (StepwiseLedger active = ledger(60_000, WriteStep.Listener.NONE)) {
                active.catchUp(journal);
                standby.readAlong(journal);
                market.trade(20);
                active.catchUp(journal);
                standby.readAlong(journal);
                assertThat(standby.writer.state().role()).isEqualTo(WriterState.Role.STANDBY);
            }
            market.trade(20);
            standby.catchUp(journal);

            assertThat(standby.writer.state().role()).isEqualTo(WriterState.Role.ACTIVE);
            assertThat(standby.writer.state().reloads()).isZero();
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void shouldCommitNothingUnderATermThatHasEnded() throws SQLException {
        try (StepwiseLedger ledger = ledger(WriteStep.Listener.NONE)) {
            ledger.catchUp(journal);
            final Term old = ledger.terms.current().orElseThrow();
            final Database before = new Database(PostgresAccess.direct(LedgerContexts.of(postgres, database)), old);
            insert(before, 1);

            ledger.terms.superseded(old.token());
            insert(before, 2);
            ledger.terms.superseded(old.token() + 50);
            ledger.stepUntil(
                    () -> ledger.terms.current().filter(term -> term != old).isPresent());

            final Term now = ledger.terms.current().orElseThrow();
            assertThat(now.token()).isGreaterThan(old.token() + 50);
            assertThatThrownBy(() -> insert(before, 3)).isInstanceOf(TermEndedException.class);
            insert(new Database(PostgresAccess.direct(LedgerContexts.of(postgres, database)), now), 4);
        }
        assertThat(postgres.query(database, "SELECT account_id FROM reconciliation_checkpoints ORDER BY 1"))
                .containsExactly("1", "2", "4");
    }

    /** A connection can break silently, or while its commit waits for a standby, and leave the lock held. */
    @Test
    void shouldTakeTheLockFromItsOwnConnectionThatHasBroken() throws SQLException {
        final LedgerContext context = LedgerContexts.of(postgres, database);
        context.takeOverMs = 60_000;

        try (LedgerStore broken = new LedgerStore(context, WriteStep.Listener.NONE, LedgerStore.LOCK_KEY);
                StepwiseLedger ledger = new StepwiseLedger(context, journal, WriteStep.Listener.NONE)) {
            broken.open();
            assertThat(broken.tryLock()).isTrue();
            market.trade(20);
            ledger.catchUp(journal);
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void shouldReplaceAnAdapterOnlyWhenItStopsRenewingItsLease() throws SQLException {
        final int takeOverMs = 60_000;
        final String letLeaseExpire = "UPDATE ledger_lease SET renewed_at = renewed_at - interval '61 s'";
        final CachedNanoClock clock = new CachedNanoClock();
        try (StepwiseLedger first = ledger(takeOverMs, WriteStep.Listener.NONE);
                StepwiseLedger second = ledger(takeOverMs, WriteStep.Listener.NONE)) {
            first.catchUp(journal);
            final Term term = first.terms.current().orElseThrow();
            final LedgerLease lease = new LedgerLease(
                    PostgresAccess.direct(LedgerContexts.of(postgres, database)),
                    first.terms,
                    takeOverMs,
                    sequence -> {},
                    clock);
            try {
                for (int renewal = 0; renewal < 3; renewal++) {
                    postgres.execute(database, letLeaseExpire);
                    clock.advance(TimeUnit.MILLISECONDS.toNanos(takeOverMs / 2));
                    lease.doWork();

                    // A standby publishes a new state each time it checks the lease.
                    final WriterState before = second.writer.state();
                    second.stepUntil(() -> second.writer.state() != before);
                    assertThat(second.writer.state().role()).isEqualTo(WriterState.Role.STANDBY);
                }
            } finally {
                lease.onClose();
            }
            market.trade(20);
            first.catchUp(journal);
            assertThat(first.terms.current()).containsSame(term);

            postgres.execute(database, letLeaseExpire);
            second.stepUntil(() -> second.writer.state().role() == WriterState.Role.ACTIVE);
        }
        assertThat(differences()).isEmpty();
    }

    private StepwiseLedger ledger(final WriteStep.Listener steps) {
        return ledger(TAKE_OVER_MS, steps);
    }

    private StepwiseLedger ledger(final int takeOverMs, final WriteStep.Listener steps) {
        final LedgerContext ctx = LedgerContexts.of(postgres, database);
        ctx.takeOverMs = takeOverMs;
        return new StepwiseLedger(ctx, journal, steps);
    }

    private static void insert(final Database database, final long account) throws SQLException {
        database.transact(connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.executeUpdate(
                        "INSERT INTO reconciliation_checkpoints VALUES (" + account + ", 1, 1, 1)");
            }
        });
    }

    private List<String> differences() throws SQLException {
        return ExpectedTables.differences(journal, journal.end().sequence(), postgres, database);
    }
}
