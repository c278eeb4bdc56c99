package io.unidatum.exchange.ledger.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Tests building new indexes while the database is in use. */
@Slow
class PendingIndexesTest {
    private static final String WAITING_BUILD = " FROM pg_stat_activity WHERE datname = current_database()"
            + " AND query LIKE 'CREATE INDEX CONCURRENTLY%' AND wait_event = 'virtualxid'";
    private static final String INVALID = "SELECT indexrelid::regclass FROM pg_index WHERE NOT indisvalid";
    private static final String ACCOUNT_INDEXES = "SELECT FROM pg_class WHERE relname ~ '^trades_.aker_account$'";
    private static final String INDEXES_OF_ORDERS =
            "SELECT indexname FROM pg_indexes WHERE tablename = 'early_orders' ORDER BY 1";

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createEmptyDatabase();
    private final DataSource source = postgres.connections(database);

    @Test
    void shouldBuildIndexesBesideTheWriterAndResumeAnInterruptedBuild() throws Exception {
        postgres.migrate(database, "117");
        postgres.execute(database, """
                INSERT INTO journal_position VALUES ('ledger', 0, 0, 0, 0, 0, 0);
                SELECT ensure_partitions('2024-01-01Z')""");
        postgres.migrate(database, "latest");
        assertThat(postgres.query(database, "SELECT to_regclass('orders_closed')"))
                .containsExactly("-");

        try (Connection reader = source.getConnection()) {
            // An older snapshot keeps a concurrent build from finishing, as a large table would.
            final FutureTask<Void> interrupted = new FutureTask<>(() -> build(step -> {
                if (step.contains("orders_closed")) {
                    takeSnapshot(reader);
                }
            }));
            Daemons.start("indexes", interrupted);
            await().until(() -> !postgres.query(
                            database, "SELECT" + WAITING_BUILD + " AND query LIKE '%orders_closed%'")
                    .isEmpty());

            postgres.execute(
                    database,
                    "SET lock_timeout = '30s'; UPDATE early_orders SET status = 4; SELECT ensure_partitions(now())");
            await().until(() -> !postgres.query(database, "SELECT pg_cancel_backend(pid)" + WAITING_BUILD)
                    .isEmpty());
            assertThatThrownBy(interrupted::get).hasCauseInstanceOf(SQLException.class);
        }
        assertThat(postgres.query(database, INVALID)).contains("orders_closed", "orders_closed_2024_01_01");

        assertThat(postgres.query(database, ACCOUNT_INDEXES)).hasSize(2);

        build(step -> {});
        assertThat(postgres.query(database, INVALID)).isEmpty();
        assertThat(postgres.query(database, INDEXES_OF_ORDERS))
                .isEqualTo(postgres.query(postgres.createDatabase(), INDEXES_OF_ORDERS))
                .doesNotContain("orders_client_order_id");
        assertThat(postgres.query(database, ACCOUNT_INDEXES)).isEmpty();
        assertThat(postgres.query(database, "TABLE pending_indexes")).isEmpty();
        assertThat(postgres.query(database, "SELECT FROM pg_partition_tree('orders_closed') WHERE isleaf"))
                .hasSameSizeAs(postgres.query(database, "SELECT FROM partitions WHERE table_name = 'orders'"))
                .hasSizeGreaterThanOrEqualTo(5);
    }

    private Void build(final Consumer<String> progress) throws SQLException, IOException {
        try (MaintenanceSession session = MaintenanceSession.tryOpen(source)) {
            new PendingIndexes(session, progress).build();
            return null;
        }
    }

    private static void takeSnapshot(final Connection reader) {
        try {
            Sql.execute(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
