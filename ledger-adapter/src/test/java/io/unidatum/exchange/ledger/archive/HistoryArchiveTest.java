package io.unidatum.exchange.ledger.archive;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.startOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.audit.reconciliation.BalanceSource;
import io.unidatum.exchange.audit.reconciliation.Reconciler;
import io.unidatum.exchange.audit.reconciliation.Report;
import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives and restores four generated months on a real PostgreSQL. */
@Slow
class HistoryArchiveTest {
    private static final int TRADES_PER_MONTH = 40;
    /** This is not a multiple of eight, so that some events have their ledger entries split across two files. */
    private static final int ROWS_PER_FILE = 201;

    private static final List<String> TABLES =
            List.of("orders", "trades", "ledger_entries", "order_reductions", "order_status_changes");
    private static final String OPEN_IN_EACH_MONTH =
            "UPDATE early_orders SET status = 2 WHERE order_id IN (1, 51, 101)";

    private static final String WAITS_FOR_FEBRUARY =
            "SELECT FROM pg_locks WHERE NOT granted AND relation = 'order_rows_2024_02_01'::regclass";

    private static final TestPostgres.Preparation FOUR_MONTHS = HistoryArchiveTest::generate;

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase(FOUR_MONTHS);
    private final DataSource source = postgres.connections(database);

    @TempDir
    private Path folder;

    private GeneratedLedger ledger;

    @BeforeEach
    void resume() throws SQLException {
        ledger = GeneratedLedger.resume(source);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStayReconciledAndRestoreEveryRowInAnyOrder(final boolean isSwitched) throws Exception {
        final List<String> before = contents();
        if (isSwitched) {
            ledger.switchLayoutHalfwayThrough(0);
        }

        assertThat(archive(2)).isEqualTo(2);
        assertThat(query("SELECT count(*), min(trade_id) FROM trades")).containsExactly("80|81");
        assertThat(query("SELECT pg_relation_size('ledger_entries_until_2024_03_01')"))
                .containsExactly("0");
        assertThatThrownBy(() -> execute("DELETE FROM trades_until_2024_03_01")).hasMessageContaining("append-only");
        assertClean();

        restore(0);
        assertThat(states()).containsExactly("restored", "archived");
        assertClean();
        restore(1);
        assertThat(contents()).isEqualTo(before);

        assertThat(archive(12)).as("the current month stays").isEqualTo(3);
        assertClean();
        execute("UPDATE opening_balances SET amount = amount + 1 WHERE account_id = 1000");
        assertThat(reconcile().differenceCount()).isPositive();
    }

    @Test
    void shouldKeepOrdersThatOutliveThePeriodWithTheirListsAndFills() throws Exception {
        execute("""
                UPDATE early_orders SET status = 2 WHERE order_id = 1;
                UPDATE early_orders SET list_id = 1, list_size = 2 WHERE order_id <= 2;
                UPDATE early_orders SET updated_at = '2024-02-01Z' WHERE order_id = 7""");

        // The writer cancels an order after it has been copied.
        try (HistoryArchive archive = open(step -> {
            if (step.startsWith("verified")) {
                execute("UPDATE early_orders SET status = 4, last_sequence = 9999, updated_at = now()"
                        + " WHERE order_id = 1");
            }
        })) {
            archive.archive(startOf(1));
        }

        assertThat(query("SELECT order_id, status FROM orders_2024_01_01 ORDER BY 1"))
                .containsExactly("1|4", "2|3", "7|3");
        assertThat(query("SELECT trade_id FROM trades_2024_01_01 ORDER BY 1")).containsExactly("1", "2", "3", "4", "5");
        assertThat(query("SELECT order_id FROM order_reductions_2024_01_01 ORDER BY 1"))
                .containsExactly("1", "2", "7");
        assertClean();
        restore(0);
        assertThat(query("SELECT count(*), max(status) FROM orders_2024_01_01")).containsExactly("50|4");
        assertThat(archive(1)).isOne();
    }

    @Test
    void shouldCountTheEntriesOfKeptTradesOnceOnBothSidesOfTheSwitch() throws Exception {
        execute("UPDATE early_orders SET status = 2 WHERE order_id IN (1, 26)");
        final List<String> sums = query("SELECT account_id, asset_id, sum(amount) FROM ledger_entries"
                + " WHERE booked_at < '2024-02-01Z' GROUP BY 1, 2 ORDER BY 1, 2");
        ledger.switchLayoutHalfwayThrough(0);
        final List<String> before = contents();

        for (int round = 0; round < 2; round++) {
            assertThat(archive(1)).isOne();
            assertThat(query("SELECT trade_id FROM trades_2024_01_01 ORDER BY 1"))
                    .containsExactly("1", "2", "3", "4", "21", "22", "23", "24");
            assertThat(query("SELECT order_id FROM orders WHERE created_at < '2024-02-01Z' ORDER BY 1"))
                    .containsExactly("1", "26");
            assertThat(query("SELECT FROM ledger_entries WHERE booked_at < '2024-02-01Z'"))
                    .isEmpty();
            assertThat(query("SELECT * FROM opening_balances ORDER BY 1, 2")).isEqualTo(sums);
            assertClean();

            restore(0);
            assertThat(contents()).isEqualTo(before);
            assertClean();
        }
    }

    @Test
    void shouldRestoreAPeriodAfterTheSwitchThatWasArchivedBeforeIt() throws Exception {
        // A period that ended before the upgrade has no partition of order_rows.
        execute("DROP TABLE order_rows_2024_01_01; DELETE FROM partitions WHERE name = 'order_rows_2024_01_01'");
        final List<String> before = contents();
        archive(1);
        ledger.switchLayoutHalfwayThrough(1);
        assertClean();

        restore(0);

        assertThat(contents()).isEqualTo(before);
        assertThat(archive(12)).isEqualTo(3);
        assertClean();
    }

    @Test
    void shouldEndAPeriodAtItsLastCancellationThoughThatHasNoRowOfItsOwn() throws Exception {
        ledger.switchLayoutHalfwayThrough(0);
        final long next = Long.parseLong(
                query("SELECT sequence + 1 FROM trades WHERE trade_id = 40").get(0));
        execute("UPDATE order_rows SET status = 4, last_sequence = " + next + " WHERE order_id = 26");

        archive(1);

        assertThat(query("SELECT last_sequence FROM archive_periods")).containsExactly(Long.toString(next));
    }

    @Test
    void shouldApplyThePlanOfAReleasedNameToEveryTableBehindIt() throws Exception {
        execute("""
                UPDATE partition_plan SET unit = 'day', ahead = 1 WHERE table_name IN ('orders', 'ledger_entries');
                SELECT ensure_partitions('2024-06-10Z')""");

        assertThat(query(
                        "SELECT inhparent::regclass, name FROM partitions JOIN pg_inherits ON inhrelid = name::regclass"
                                + " WHERE to_time = '2024-06-12Z'"))
                .containsExactlyInAnyOrder(
                        "early_orders|orders_2024_06_11",
                        "order_rows|order_rows_2024_06_11",
                        "entry_rows|ledger_entries_2024_06_11");
    }

    @Test
    void shouldResumeAfterLosingItsConnectionAtEveryStep() throws Exception {
        final List<String> before = contents();
        ledger.switchLayoutHalfwayThrough(0);

        assertThat(crashAtEachStep(archive -> archive.archive(startOf(1)))).isGreaterThan(TABLES.size());
        assertThat(states()).containsExactly("archived");
        assertThat(crashAtEachStep(archive -> archive.restore(startOf(0), startOf(1))))
                .isGreaterThan(TABLES.size());

        assertThat(contents()).isEqualTo(before);
        assertClean();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMergePeriodsThatWereArchivedEarlierAndRestoreEachByItself(final boolean isSwitched) throws Exception {
        execute(OPEN_IN_EACH_MONTH);
        if (isSwitched) {
            ledger.switchLayoutHalfwayThrough(0);
        }
        final List<String> whole = contents();
        archiveWithoutMerging(3);
        final List<String> kept = contents();
        assertThat(partitionsOfTrades()).hasSize(4);

        assertThat(archive(3)).isZero();

        assertThat(partitionsOfTrades()).containsExactly("trades_until_2024_04_01", "trades_2024_04_01");
        assertThat(query("SELECT FROM partitions"))
                .hasSize(2 * query("TABLE partition_plan").size());
        assertThat(contents()).isEqualTo(kept);
        assertThatThrownBy(() -> execute("DELETE FROM trades_until_2024_04_01")).hasMessageContaining("append-only");
        assertClean();

        restore(1);
        assertThat(partitionsOfTrades())
                .containsExactly(
                        "trades_until_2024_02_01", "trades_2024_02_01", "trades_until_2024_04_01", "trades_2024_04_01");
        assertClean();
        assertThat(archive(3)).isOne();
        assertThat(partitionsOfTrades()).hasSize(2);
        assertThat(contents()).isEqualTo(kept);

        try (HistoryArchive archive = open(step -> {})) {
            assertThat(archive.restore(startOf(0), startOf(3))).isEqualTo(3);
        }
        assertThat(contents()).isEqualTo(whole);
        assertThat(query("TABLE merged_partitions")).isEmpty();
        assertClean();
    }

    @Test
    void shouldVerifyTheFilesOfMergedPeriodsAndKeepAnOlderBuildFromRestoringThem() throws Exception {
        archive(3);
        final String first =
                query("SELECT folder FROM archive_periods ORDER BY to_time").get(0);
        final Path file = folder.resolve(first).resolve("trades_2024_01_01.000001.csv.gz");

        try (HistoryArchive archive = open(step -> {})) {
            assertThat(archive.damagedFiles()).isEmpty();
            Files.delete(file);
            assertThat(archive.damagedFiles()).containsExactly(file);
        }
        assertThatThrownBy(() -> execute("UPDATE archive_periods SET state = 'restoring'"))
                .hasMessageContaining("upgrade it");
    }

    @Test
    void shouldNameAViewOfAPartitionAndMergeTheOtherTables() throws Exception {
        archiveWithoutMerging(3);
        execute("CREATE VIEW report AS TABLE order_amendments_2024_02_01");

        assertThatThrownBy(() -> archive(3))
                .hasMessageContaining("cannot be merged: view report depends on table order_amendments_2024_02_01");
        assertThat(partitionsOfTrades()).hasSize(2);
    }

    @Test
    void shouldKeepAChangeThatTheWriterMakesDuringAMerge() throws Exception {
        execute(OPEN_IN_EACH_MONTH);
        ledger.switchLayoutHalfwayThrough(0);
        archiveWithoutMerging(3);
        final FutureTask<Integer> merge = new FutureTask<>(() -> archive(3));

        try (Connection writer = source.getConnection()) {
            // The merge of this table copies its rows, and then has to wait for the writer's transaction.
            writer.setAutoCommit(false);
            Sql.execute(writer, "LOCK order_rows_2024_02_01 IN SHARE MODE");
            Daemons.start("merge", merge);
            await().until(() -> !query(WAITS_FOR_FEBRUARY).isEmpty());
            Sql.execute(writer, "UPDATE order_rows SET status = 4, last_sequence = 9999 WHERE order_id = 51");
            writer.commit();
        }
        merge.get();

        assertThat(query("SELECT order_id, status FROM order_rows_until_2024_04_01 ORDER BY 1"))
                .containsExactly("51|4", "101|2");
    }

    @Test
    void shouldMergeNoMoreThanItsLimitAndRemoveTheCopyOfAnInterruptedMerge() throws Exception {
        execute(OPEN_IN_EACH_MONTH);
        archiveWithoutMerging(3);
        execute("CREATE TABLE orders_until_2024_02_01_kept (LIKE orders)");
        final List<String> kept = contents();

        try (MaintenanceSession session = MaintenanceSession.tryOpen(source)) {
            // Each month keeps one page of trades, which is already the limit.
            new MergedPartitions(session, step -> {}, 8_192).merge();
            assertThat(partitionsOfTrades()).hasSize(4);
            new MergedPartitions(session, step -> {}).merge();
        }

        assertThat(partitionsOfTrades()).hasSize(2);
        assertThat(query("SELECT tablename FROM pg_tables WHERE tablename LIKE '%kept'"))
                .isEmpty();
        assertThat(contents()).isEqualTo(kept);
    }

    @Test
    void shouldRemoveNothingUntilTheFilesReadBackCorrectly() throws Exception {
        final List<String> before = contents();
        try (HistoryArchive archive = open(step -> damageEntries())) {
            assertThatThrownBy(() -> archive.archive(startOf(1))).hasMessageContaining("missing or damaged");
        }
        assertThat(contents()).isEqualTo(before);

        archive(1);
        restore(0);
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void shouldLoadNothingFromADamagedArchive() throws Exception {
        archive(1);
        final Path damaged = damageEntries();

        assertThatThrownBy(() -> restore(0)).hasMessageContaining(damaged.toString());
        assertThat(states()).containsExactly("archived");
        try (HistoryArchive archive = open(step -> {})) {
            assertThat(archive.damagedFiles()).containsExactly(damaged);
            assertThatThrownBy(() -> HistoryArchive.open(source, folder, step -> {}))
                    .hasMessageContaining("another process");
        }
    }

    @Test
    void shouldRefuseAPeriodThatIsStillNeeded() throws Exception {
        execute("UPDATE reconciliation_runs SET differences = 1");
        assertThatThrownBy(() -> archive(1)).hasMessageContaining("reconciliation");

        execute("""
                UPDATE reconciliation_runs SET differences = 0;
                UPDATE assets SET name = 'DEC' WHERE name = 'USD';
                INSERT INTO settlement_control VALUES (true, 1, 1, 1, 0, 39)""");
        assertThatThrownBy(() -> archive(1)).hasMessageContaining("not settled");

        execute("""
                UPDATE settlement_control SET last_trade_id = 40;
                INSERT INTO settlement_batches VALUES (1, 1, 0, 39, 40, 1, '', 1, 1, 'pending', now())""");
        assertThatThrownBy(() -> archive(1)).hasMessageContaining("not settled");

        Flyway.configure()
                .dataSource(source)
                .schemas("webhooks")
                .locations("filesystem:" + Repository.file("edge-gateway/src/main/resources/db/webhooks"))
                .load()
                .migrate();
        execute("""
                UPDATE settlement_batches SET state = 'confirmed';
                INSERT INTO webhooks.endpoint
                  (account_id, request_id, api_key_id, key_generation, url, events, position)
                VALUES (1000, gen_random_uuid(), 0, 0, '', '{fill}', 1)""");
        assertThatThrownBy(() -> archive(1)).hasMessageContaining("webhook 1");

        execute("UPDATE webhooks.endpoint SET status = 'disabled'");
        assertThat(archive(1)).isOne();
    }

    @Test
    void shouldRefuseAfterAnUnfinishedRunOnlyIfItFoundDifferences() throws Exception {
        execute("""
                INSERT INTO reconciliation_runs
                  (started_at, finished_at, complete_history, sequence, balances, differences, problem, report)
                VALUES (now(), now(), false, 0, 0, 1, 'bitcoin was not compared', '')""");
        assertThatThrownBy(() -> archive(1)).hasMessageContaining("reconciliation");

        execute("UPDATE reconciliation_runs SET differences = 0");
        assertThat(archive(1)).isOne();
    }

    @Test
    void shouldWaitForReadersOfTheOldOpeningBalances() throws Exception {
        final FutureTask<Integer> archiving = new FutureTask<>(() -> archive(1));
        try (Connection reader = source.getConnection()) {
            Sql.execute(reader, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM opening_position");
            Daemons.start("archiving", archiving);
            await().until(() -> archiving.isDone()
                    || !query("SELECT FROM pg_stat_activity WHERE datname = current_database()"
                                    + " AND pid <> pg_backend_pid() AND query LIKE '%backend_xmin IS NOT NULL%'")
                            .isEmpty());

            assertThat(Sql.number(reader, "SELECT count(*) FROM balance_differences"))
                    .isZero();
        }
        assertThat(archiving.get()).isOne();
    }

    @Test
    void shouldArchiveOnlyOnAScheduleThatIsSetAndLeaveRestoredPeriods() throws Exception {
        final ArchiveContext context = new ArchiveContext();
        context.folder = folder;
        try (HistoryMaintenance maintenance = new HistoryMaintenance(context, () -> source);
                Metrics metrics = new Metrics("ledger")) {
            maintenance.measure(metrics);
            maintenance.tick();
            assertThat(states()).isEmpty();

            context.afterDays = 45;
            maintenance.tick();
            restore(0);
            maintenance.tick();
            assertThat(states()).containsExactly("restored", "archived");

            assertThat(metrics.scrape()).contains("history_maintenance_failures{component=\"ledger\"} 0.0");

            context.folder = folder.resolve("unmounted");
            maintenance.tick();
            assertThat(metrics.scrape()).contains("history_maintenance_failures{component=\"ledger\"} 1.0");
            for (int minute = 0; minute < 5 * 60; minute++) {
                maintenance.tick();
            }
            assertThat(maintenance.health().toMap()).containsEntry("status", "DEGRADED");
        }
    }

    private static void generate(final TestPostgres postgres, final String database) throws SQLException {
        new GeneratedLedger(postgres.connections(database), 4)
                .addMonths(4, TRADES_PER_MONTH)
                .markReconciled();
        postgres.execute(database, """
                UPDATE early_orders SET client_order_id = E'a,"b"\\n\\\\.\\n', client_list_id = '' WHERE order_id = 3;
                INSERT INTO order_reductions SELECT accepted_sequence, order_id, account_id, 1, 1, created_at, 1
                FROM orders;
                INSERT INTO status_rows SELECT account_id, accepted_sequence, order_id, created_at, 1
                FROM orders""");
    }

    private interface Action {
        void run(HistoryArchive archive) throws SQLException, IOException;
    }

    /**
     * Repeats an action until it succeeds, terminating its connection whenever it reaches a step for the first time.
     * Returns the number of steps at which it was interrupted.
     */
    private int crashAtEachStep(final Action action) throws Exception {
        final Set<String> seen = new HashSet<>();
        while (true) {
            final int steps = seen.size();
            final MaintenanceSession session =
                    await().until(() -> MaintenanceSession.tryOpen(source), Objects::nonNull);
            final long pid = Sql.number(session.connection(), "SELECT pg_backend_pid()");
            final Consumer<String> crash = step -> {
                if (seen.add(step)) {
                    execute("SELECT pg_terminate_backend(" + pid + ", 60000)");
                }
            };
            try (HistoryArchive archive = new HistoryArchive(session, folder, crash, ROWS_PER_FILE)) {
                action.run(archive);
                return steps;
            } catch (final SQLException ex) {
                assertThat(seen).as(ex.toString()).hasSize(steps + 1);
                assertNoDifferences();
            }
        }
    }

    private HistoryArchive open(final Consumer<String> progress) throws SQLException {
        return new HistoryArchive(MaintenanceSession.tryOpen(source), folder, progress, ROWS_PER_FILE);
    }

    /** Leaves the archive as releases before 0.6.0 did, and as a command does that is interrupted. */
    private void archiveWithoutMerging(final int months) throws SQLException {
        try (HistoryArchive archive = open(step -> {
            if (step.startsWith("merging")) {
                throw new ArchiveException("interrupted");
            }
        })) {
            assertThatThrownBy(() -> archive.archive(startOf(months))).hasMessage("interrupted");
        }
    }

    private int archive(final int beforeMonth) throws SQLException, IOException {
        try (HistoryArchive archive = open(step -> {})) {
            return archive.archive(startOf(beforeMonth));
        }
    }

    private void restore(final int month) throws SQLException, IOException {
        try (HistoryArchive archive = open(step -> {})) {
            assertThat(archive.restore(startOf(month), startOf(month + 1))).isOne();
        }
    }

    private Path damageEntries() {
        try (Stream<Path> periods = Files.list(folder)) {
            final Path file = periods.findFirst().orElseThrow().resolve("ledger_entries_2024_01_01.000001.csv.gz");
            final byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2]++;
            return Files.write(file, bytes);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void assertClean() throws SQLException {
        assertNoDifferences();
        final Report report = reconcile();
        assertThat(report.isClean()).as(report.text()).isTrue();
    }

    private void assertNoDifferences() throws SQLException {
        for (final String view : List.of("balance_differences", "position_differences", "ledger_imbalances")) {
            assertThat(query("TABLE " + view)).as(view).isEmpty();
        }
    }

    private Report reconcile() throws SQLException {
        try (HikariDataSource pool = postgres.dataSource(database, 4);
                Connection connection = source.getConnection()) {
            final long sequence = Sql.number(connection, "SELECT sequence FROM journal_position");
            final List<BalancesPage.Entry> balances = Sql.list(
                    connection,
                    "SELECT account_id, asset_id, available FROM balances ORDER BY 1, 2",
                    row -> new BalancesPage.Entry(row.getLong(1), row.getInt(2), row.getLong(3), 0));
            final BalanceSource engine = cursor -> new BalancesPage(
                    sequence,
                    0,
                    0,
                    balances.stream().filter(entry -> entry.account() >= cursor).toList());
            return new Reconciler(engine, pool, null, List.of()).run(true, false);
        }
    }

    private List<String> contents() throws SQLException {
        return query(TABLES.stream()
                .map(table -> "SELECT r::text FROM " + table + " r")
                .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1")));
    }

    private List<String> partitionsOfTrades() throws SQLException {
        return query("SELECT name FROM partitions WHERE table_name = 'trades' ORDER BY from_time");
    }

    private List<String> states() throws SQLException {
        return query("SELECT state FROM archive_periods ORDER BY to_time");
    }

    private List<String> query(final String sql) throws SQLException {
        return postgres.query(database, sql);
    }

    private void execute(final String sql) {
        try {
            postgres.execute(database, sql);
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
