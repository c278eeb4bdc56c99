package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.health.UpgradeWindow;
import io.unidatum.exchange.testing.Slow;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks when the adapter migrates its database and begins to write. */
@Slow
class UpgradeGateTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String LAST_MIGRATION_OF_0_5_0 = "161";
    private static final int UNKNOWN = 0;

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createEmptyDatabase();
    private final LedgerContext context = LedgerContexts.of(postgres, database);
    private final ScriptedMarket market = new ScriptedMarket();
    private final TestJournal journal = market.journal();

    @BeforeEach
    void trade() {
        market.open();
        market.trade(5);
        journal.encodingVersion(EncodingVersions.MIN_SERVED - 1);
    }

    @Test
    void shouldLeaveAnOldDatabaseAloneUntilTheExchangeIsUpgraded() throws SQLException {
        postgres.migrate(database, LAST_MIGRATION_OF_0_5_0);
        try (LedgerAdapter adapter = launch()) {
            awaitHealth(adapter, "message", UpgradeWindow.AWAITS_UPGRADE);
            assertThat(adapter.health().toMap())
                    .containsEntry("status", "DEGRADED")
                    .containsEntry("postgres", "UP");
            assertThat(lastMigration()).containsExactly(LAST_MIGRATION_OF_0_5_0);
            assertThat(postgres.query(database, "TABLE journal_position")).isEmpty();

            journal.encodingVersion(EncodingVersions.MIN_SERVED);

            awaitExact(adapter);
        }
    }

    @Test
    void shouldCreateTheTablesOfANewExchangeAtOnceButWriteOnlyLater() throws SQLException {
        try (LedgerAdapter adapter = launch()) {
            awaitHealth(adapter, "message", UpgradeWindow.AWAITS_UPGRADE);
            assertThat(postgres.query(database, "SELECT first_order_id FROM ledger_layout"))
                    .containsExactly("1");
            assertThat(postgres.query(database, "TABLE journal_position")).isEmpty();

            journal.encodingVersion(EncodingVersions.MIN_SERVED);

            awaitExact(adapter);
        }
    }

    @Test
    void shouldTrustTheStoredVersionWhileNoNodeReportsOne() throws SQLException {
        market.script().encodingVersion(EncodingVersions.MIN_SERVED).end();
        journal.encodingVersion(EncodingVersions.MIN_SERVED);
        try (LedgerAdapter adapter = launch()) {
            awaitExact(adapter);
        }
        journal.encodingVersion(UNKNOWN);
        market.trade(5);

        try (LedgerAdapter adapter = launch()) {
            awaitExact(adapter);
        }
    }

    @Test
    void shouldWriteAScratchCopyAtAnyVersion() throws SQLException {
        postgres.migrate(database, LAST_MIGRATION_OF_0_5_0);
        context.isScratchCopy = true;

        try (LedgerAdapter adapter = launch()) {
            awaitExact(adapter);
        }
    }

    @Test
    void shouldNameAnObstacleInARestoredDatabaseAndMigrateOnceItIsGone() throws SQLException {
        final String backup = postgres.createEmptyDatabase();
        postgres.migrate(backup, LAST_MIGRATION_OF_0_5_0);
        postgres.execute(backup, "CREATE MATERIALIZED VIEW report AS SELECT count(*) FROM orders");
        journal.encodingVersion(EncodingVersions.MIN_SERVED);
        try (LedgerAdapter adapter = launch()) {
            awaitExact(adapter);

            postgres.execute("postgres", "DROP DATABASE " + database + " WITH (FORCE)");
            postgres.execute("postgres", "ALTER DATABASE " + backup + " RENAME TO " + database);
            awaitHealth(adapter, "postgresProblem", "materialized view report depends on orders");
            assertThat(lastMigration()).containsExactly(LAST_MIGRATION_OF_0_5_0);

            postgres.execute(database, "DROP MATERIALIZED VIEW report");
            market.trade(5);
            awaitExact(adapter);
        }
    }

    private LedgerAdapter launch() {
        return LedgerAdapter.launch(context, journal, WriteStep.Listener.NONE);
    }

    private List<String> lastMigration() throws SQLException {
        return postgres.query(database, "SELECT max(version::int) FROM flyway_schema_history");
    }

    private static void awaitHealth(final LedgerAdapter adapter, final String field, final String text) {
        await().atMost(DEADLINE).untilAsserted(() -> assertThat(
                        String.valueOf(adapter.health().toMap().get(field)))
                .contains(text));
    }

    private void awaitExact(final LedgerAdapter adapter) throws SQLException {
        final long end = journal.end().sequence();
        await().atMost(DEADLINE).until(() -> adapter.committedSequence() == end);
        assertThat(ExpectedTables.differences(journal, end, postgres, database)).isEmpty();
    }
}
