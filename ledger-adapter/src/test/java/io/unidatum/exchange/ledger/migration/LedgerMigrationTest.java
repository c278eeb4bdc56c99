package io.unidatum.exchange.ledger.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
@Timeout(120)
class LedgerMigrationTest {
    private static final String HISTORY = "SELECT count(*) FROM flyway_schema_history";
    private static final String ACCOUNT_INDEXES =
            "SELECT relname FROM pg_class WHERE relname ~ '^trades_.aker_account$'";

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createEmptyDatabase();
    private final DataSource source = postgres.connections(database);
    private final List<String> progress = new CopyOnWriteArrayList<>();

    @Test
    void shouldStartAnEmptyDatabaseInTheCompactLayoutThoughTwoProcessesMigrate() throws Exception {
        assertThat(LedgerMigration.obstacles(source)).isEmpty();

        final FutureTask<Void> other = migrateInBackground();
        LedgerMigration.run(source, progress::add);
        other.get();

        assertThat(postgres.query(database, "SELECT first_order_id, first_trade_id FROM ledger_layout"))
                .containsExactly("1|1");
        assertThat(postgres.query(database, ACCOUNT_INDEXES)).isEmpty();
        progress.clear();
        LedgerMigration.run(source, progress::add);
        assertThat(progress).isEmpty();
    }

    /** The arguments are the last migrations of the releases. */
    @ParameterizedTest
    @ValueSource(strings = {"8", "80", "110", "120", "149", "161", "166"})
    void shouldNameAnObstacleBeforeItChangesTheDatabaseOfARelease(final String release) throws SQLException {
        postgres.migrate(database, release);
        postgres.execute(database, """
                SELECT ensure_partitions(now());
                CREATE VIEW harmless AS SELECT order_id FROM orders;
                CREATE MATERIALIZED VIEW report AS SELECT count(*) FROM orders""");
        final List<String> history = postgres.query(database, HISTORY);

        assertThat(LedgerMigration.obstacles(source)).containsExactly("materialized view report depends on orders");
        assertThatThrownBy(() -> LedgerMigration.run(source, progress::add))
                .hasMessageContaining("materialized view report depends on orders");
        assertThat(postgres.query(database, HISTORY)).isEqualTo(history);

        postgres.execute(database, "DROP MATERIALIZED VIEW report");
        LedgerMigration.run(source, progress::add);
        assertThat(isCompact()).isTrue();

        postgres.execute(database, "CREATE MATERIALIZED VIEW report AS SELECT count(*) FROM orders");
        assertThat(LedgerMigration.obstacles(source)).isEmpty();
    }

    @Test
    void shouldNameAndAwaitTheSessionThatMaintainsHistory() throws Exception {
        postgres.migrate(database, "166");
        final FutureTask<Void> migration;
        try (Connection archiver = archiver()) {
            final String name = "archiver (pid " + Sql.number(archiver, "SELECT pg_backend_pid()");
            migration = migrateInBackground();
            await().atMost(Duration.ofSeconds(60)).until(() -> progress.stream().anyMatch(step -> step.contains(name)));
            assertThat(isCompact()).isFalse();
        }
        migration.get();
        assertThat(isCompact()).isTrue();
    }

    @Test
    void shouldNotAwaitTheMaintenanceOfHistoryIfTheLayoutIsCurrent() throws SQLException {
        postgres.migrate(database, "166");
        postgres.execute(database, "SELECT switch_layout(); DROP INDEX trades_maker_account, trades_taker_account");
        try (Connection archiver = archiver()) {
            LedgerMigration.run(source, progress::add);
            assertThat(archiver.isValid(0)).isTrue();
        }
        assertThat(progress).noneMatch(step -> step.contains("waits"));
    }

    private Connection archiver() throws SQLException {
        final Connection connection = postgres.connect(database);
        Sql.execute(connection, "SET application_name = archiver; SELECT pg_advisory_lock(x'48495354'::bigint)");
        return connection;
    }

    private FutureTask<Void> migrateInBackground() {
        final FutureTask<Void> migration = new FutureTask<>(() -> {
            LedgerMigration.run(source, progress::add);
            return null;
        });
        Daemons.start("migration", migration);
        return migration;
    }

    private boolean isCompact() throws SQLException {
        return postgres.query(database, "SELECT relkind FROM pg_class WHERE relname = 'orders'")
                .contains("v");
    }
}
