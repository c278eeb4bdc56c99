package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks when the adapter switches to the compact layout, and that the ledger goes on while it cannot. */
@Slow
class LayoutSwitchTest {
    private static final String STORED_ROWS = """
            SELECT pg_relation_filenode(tableoid), ctid, xmin FROM %s
            UNION ALL SELECT pg_relation_filenode(tableoid), ctid, xmin FROM %s
            UNION ALL SELECT pg_relation_filenode(tableoid), ctid, xmin FROM %s ORDER BY 1, 2""";

    private final TestPostgres postgres = TestPostgres.shared();
    private final ScriptedMarket market = new ScriptedMarket();
    private final TestJournal journal = market.journal();
    private final AtomicLong skippedNs = new AtomicLong();
    private String database;

    @BeforeEach
    void createDatabase() {
        database = postgres.createDatabase();
        market.open();
    }

    @Test
    void shouldStoreTheFirstOrderOfANewExchangeInTheCompactLayout() throws SQLException {
        enable();
        market.trade(20);

        try (StepwiseLedger ledger = ledger()) {
            ledger.catchUp(journal);
        }

        assertThat(postgres.query(database, "SELECT first_order_id, first_trade_id FROM ledger_layout"))
                .containsExactly("1|1");
        assertExact();
    }

    @Test
    void shouldSwitchOnlyAtTheEventAndRewriteNoRow() throws SQLException {
        market.script().encodingVersion(EncodingVersions.CAPACITY).end();
        market.trade(10);
        market.cancelAll();
        market.trade(10);
        try (StepwiseLedger ledger = ledger()) {
            ledger.catchUp(journal);
            assertThat(ledger.isSwitched()).isFalse();
            final List<String> before =
                    postgres.query(database, STORED_ROWS.formatted("orders", "ledger_entries", "order_status_changes"));

            enable();
            ledger.catchUp(journal);
            ledger.stepUntil(ledger::isSwitched);

            assertThat(postgres.query(database, STORED_ROWS.formatted("early_orders", "entry_rows", "status_rows")))
                    .isEqualTo(before);
            tradeOn(ledger);
        }
    }

    @Test
    void shouldWriteOnDespiteAnObstacleAndLeaveTheSwitchToTheNextAdapter() throws SQLException {
        postgres.execute(database, "CREATE MATERIALIZED VIEW report AS SELECT count(*) FROM orders");
        enable();
        try (StepwiseLedger standby = ledger()) {
            try (StepwiseLedger first = ledger()) {
                tradeOn(first);
                standby.readAlong(journal);
                assertThat(layout(first).status()).isEqualTo(HealthStatus.UP);
                assertThat(layout(first).message()).endsWith("materialized view report depends on orders");

                first.stepUntil(() -> {
                    skippedNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
                    return layout(first).status() == HealthStatus.DEGRADED;
                });
                tradeOn(first);
                assertThat(first.isSwitched()).isFalse();
            }
            postgres.execute(database, "DROP MATERIALIZED VIEW report");

            standby.stepUntil(standby::isSwitched);

            assertThat(layout(standby)).isEqualTo(Diagnosis.UP);
            tradeOn(standby);
        }
    }

    @Test
    void shouldNameALongReaderAndSwitchAfterIt() throws SQLException {
        try (StepwiseLedger ledger = ledger();
                Connection dump = postgres.connect(database)) {
            tradeOn(ledger);
            dump.setAutoCommit(false);
            Sql.execute(dump, "SET application_name = pg_dump; LOCK ledger_entries IN ACCESS SHARE MODE");

            enable();
            tradeOn(ledger);
            assertThat(layout(ledger).message()).contains("the tables are in use by pg_dump (pid ");

            dump.commit();
            ledger.stepUntil(ledger::isSwitched);
            assertThat(layout(ledger)).isEqualTo(Diagnosis.UP);
            tradeOn(ledger);
        }
    }

    @Test
    void shouldWaitForTheMaintenanceOfHistory() throws SQLException {
        try (StepwiseLedger ledger = ledger()) {
            try (Connection archiver = postgres.connect(database)) {
                Sql.execute(archiver, "SELECT pg_advisory_lock(?)", 0x4849_5354L);
                enable();
                tradeOn(ledger);
                assertThat(layout(ledger).message()).endsWith("history is being archived, restored or indexed");
            }
            ledger.stepUntil(ledger::isSwitched);
            tradeOn(ledger);
        }
    }

    @Test
    void shouldSwitchAgainAfterABackupFromBeforeTheEventIsRestored() throws SQLException {
        final String backup = database + "_backup";
        try (StepwiseLedger ledger = ledger()) {
            tradeOn(ledger);
        }
        postgres.execute("postgres", "CREATE DATABASE " + backup + " TEMPLATE " + database);
        try (StepwiseLedger ledger = ledger()) {
            enable();
            tradeOn(ledger);
            ledger.stepUntil(ledger::isSwitched);

            postgres.execute("postgres", "DROP DATABASE " + database + " WITH (FORCE)");
            postgres.execute("postgres", "ALTER DATABASE " + backup + " RENAME TO " + database);

            tradeOn(ledger);
            ledger.stepUntil(ledger::isSwitched);
            tradeOn(ledger);
        }
    }

    @Test
    void shouldDropTheIndexesByAccountOnlyAtVersion13AndAfterALongReader() throws SQLException {
        market.script().encodingVersion(EncodingVersions.CUTOFFS - 1).end();
        try (StepwiseLedger ledger = ledger();
                Connection dump = postgres.connect(database)) {
            tradeOn(ledger);
            assertThat(accountIndexes()).isNotEmpty();

            dump.setAutoCommit(false);
            Sql.execute(dump, "LOCK trades IN ACCESS SHARE MODE");
            market.script().encodingVersion(EncodingVersions.CUTOFFS).end();
            tradeOn(ledger);
            assertThat(layout(ledger).message()).contains("their removal waits");
            assertThat(accountIndexes()).isNotEmpty();
        }

        try (StepwiseLedger next = ledger()) {
            next.stepUntil(() -> accountIndexes().isEmpty());
            tradeOn(next);
            assertThat(layout(next)).isEqualTo(Diagnosis.UP);
        }
    }

    @Test
    void shouldKeepTheIndexesByAccountUntilTheirSuccessorsAreBuilt() throws SQLException {
        postgres.execute(database, "DROP INDEX trades_taker_market");
        market.script().encodingVersion(EncodingVersions.CUTOFFS).end();
        try (StepwiseLedger ledger = ledger()) {
            tradeOn(ledger);
            assertThat(layout(ledger).message()).endsWith("are not built yet");
            assertThat(accountIndexes()).isNotEmpty();

            postgres.execute(
                    database,
                    "CREATE INDEX trades_taker_market ON trades (taker_account, instrument_id, trade_id NULLS FIRST)");
            ledger.stepUntil(() -> accountIndexes().isEmpty());
        }
    }

    private List<String> accountIndexes() {
        try {
            return postgres.query(
                    database, "SELECT indexname FROM pg_indexes WHERE indexdef LIKE '%aker_account, trade_id)'");
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }

    private StepwiseLedger ledger() {
        return new StepwiseLedger(
                LedgerContexts.of(postgres, database),
                journal,
                WriteStep.Listener.NONE,
                LedgerStore.LOCK_KEY,
                new BatchPace(0),
                () -> System.nanoTime() + skippedNs.get());
    }

    private void enable() {
        market.script().encodingVersion(EncodingVersions.GROUPS).end();
    }

    /** Fills and cancels orders of earlier batches, and leaves new ones open. */
    private void tradeOn(final StepwiseLedger ledger) throws SQLException {
        market.trade(5);
        market.cancelAll();
        market.trade(5);
        ledger.catchUp(journal);
        assertExact();
    }

    private void assertExact() throws SQLException {
        assertThat(ExpectedTables.differences(journal, journal.end().sequence(), postgres, database))
                .isEmpty();
    }

    private static Diagnosis layout(final StepwiseLedger ledger) {
        return ledger.writer.layout().health().diagnosis();
    }
}
