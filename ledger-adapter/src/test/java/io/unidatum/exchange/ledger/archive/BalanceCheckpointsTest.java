package io.unidatum.exchange.ledger.archive;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.startOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.postgres.Checkpoints;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds checkpoints to three generated months. The layout changes in the middle of the first. */
@Slow
class BalanceCheckpointsTest {
    private static final int SPACING = 10;
    private static final int TRADES_PER_MONTH = 200;
    private static final String ALL = "SELECT c::text FROM balance_checkpoints c ORDER BY sequence, account_id";
    private static final TestPostgres.Preparation THREE_MONTHS =
            (postgres, database) -> new GeneratedLedger(postgres.connections(database), 4)
                    .addMonths(3, TRADES_PER_MONTH)
                    .switchLayoutHalfwayThrough(0)
                    .markReconciled();

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase(THREE_MONTHS);
    private final DataSource source = postgres.connections(database);

    @TempDir
    private Path folder;

    private Connection connection;

    @BeforeEach
    void connect() throws SQLException {
        connection = source.getConnection();
    }

    @AfterEach
    void disconnect() throws SQLException {
        connection.close();
    }

    @Test
    void shouldBeExactInBothLayoutsAndComeOutTheSameWhenRebuiltInSteps() throws SQLException {
        Checkpoints.add(connection, SPACING);
        final List<String> first = postgres.query(database, ALL);
        final int events = 3 * TRADES_PER_MONTH / SPACING;
        assertThat(first).hasSizeBetween(2 * events, 4 * events);
        assertThat(Checkpoints.wrong(connection)).isEmpty();

        assertThatThrownBy(() -> Sql.execute(connection, "DELETE FROM balance_checkpoints WHERE sequence < 500"))
                .hasMessageContaining("append-only");
        Sql.execute(connection, "TRUNCATE balance_checkpoints");
        for (int step = 0; step < events; step++) {
            Checkpoints.add(connection, SPACING, 2);
        }
        assertThat(postgres.query(database, ALL)).isEqualTo(first);
    }

    @Test
    void shouldReadOnlyTheRowsSinceThePreviousCheckpoints() throws SQLException {
        GeneratedLedger.resume(source).addMonths(1, 4_000);
        Checkpoints.add(connection, SPACING, 400);

        assertThat(RowsRead.by(connection, () -> Checkpoints.add(connection, SPACING, 1)))
                .isLessThan(1_000);
    }

    @Test
    void shouldKeepThemThroughArchivingAndContinueFromTheOpeningBalances() throws SQLException, IOException {
        Sql.execute(connection, "UPDATE early_orders SET status = 2 WHERE order_id = 1");
        Checkpoints.add(connection, SPACING, 15);
        final List<String> early = postgres.query(database, ALL);

        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            assertThat(archive.archive(startOf(2))).isEqualTo(2);
            Checkpoints.add(connection, SPACING);
            archive.restore(Instant.EPOCH, startOf(2));
        }

        assertThat(postgres.query(database, ALL)).containsAll(early).hasSizeGreaterThan(early.size() + 20);
        assertThat(Checkpoints.wrong(connection)).isEmpty();
    }

    @Test
    void shouldRebuildThoseAfterAnArchivedPeriod() throws SQLException, IOException {
        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            archive.archive(startOf(1));
            Sql.execute(connection, "TRUNCATE balance_checkpoints");
            Checkpoints.add(connection, SPACING);
            archive.restore(Instant.EPOCH, startOf(1));
        }

        assertThat(postgres.query(database, ALL)).hasSizeGreaterThan(4 * TRADES_PER_MONTH / SPACING);
        assertThat(Checkpoints.wrong(connection)).isEmpty();
    }

    @Test
    void shouldNotBlockTheWriter() throws SQLException {
        connection.setAutoCommit(false);
        Checkpoints.add(connection, SPACING);

        postgres.execute(database, """
                BEGIN;
                SELECT ensure_partitions('2024-06-01');
                LOCK journal_position, trades, entry_rows, balances, assets, instruments IN EXCLUSIVE MODE NOWAIT;
                COMMIT""");
    }

    @Test
    void shouldFillInExistingHistoryAndThenFollowTheCommits() throws SQLException {
        final GeneratedLedger ledger = GeneratedLedger.resume(source).addMonths(1, 15_000);
        try (CheckpointSchedule schedule = new CheckpointSchedule(() -> true)) {
            schedule.start(source);
            await().until(this::isCurrent);
            final int existing = postgres.query(database, ALL).size();

            ledger.addMonths(1, 5_000);
            schedule.onCommitted(Sql.number(connection, "SELECT sequence FROM journal_position"));
            await().until(this::isCurrent);

            assertThat(existing).isPositive();
            assertThat(postgres.query(database, ALL)).hasSizeGreaterThan(existing);
            assertThat(schedule.failures()).isZero();
        }
    }

    private boolean isCurrent() throws SQLException {
        return Sql.is(
                connection,
                "SELECT coalesce(max(sequence), 0) = (SELECT max(sequence) FROM trades"
                        + " WHERE hashint8(sequence) % ? = 0) FROM balance_checkpoints",
                BalanceCheckpoints.SPACING);
    }
}
