package io.unidatum.exchange.gateway.core.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.BusyLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.LongLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a replay for a busy account reads one page at a time, wherever it starts. */
@Slow
class ReplayCostTest {
    private static final Set<Long> BUSY = Set.of(GeneratedLedger.BUSY_ACCOUNT);
    private static final String PLAIN_STEPS = """
            SELECT * FROM (
              SELECT accepted_sequence AS sequence, order_id, created_at AS time FROM orders WHERE account_id = 1000
              UNION ALL
              SELECT sequence, maker_order_id, traded_at FROM trades WHERE maker_account = 1000
              UNION ALL
              SELECT sequence, order_id, changed_at FROM order_status_changes WHERE account_id = 1000) steps
            WHERE sequence > ? AND sequence <= ?""";

    @Test
    void shouldReadOnlyTheNextChanges() throws SQLException {
        final long middle = GeneratedLedger.FUNDING_SEQUENCE + 10L * BusyLedger.FUNDING_RECORDS / 2;
        try (Connection connection = BusyLedger.connect()) {
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);

            final long read = RowsRead.by(connection, () -> {
                assertThat(StoredFunds.read(connection, BUSY, middle + 1, 5))
                        .extracting(funding -> funding.sequence() - middle)
                        .containsExactly(2L, 3L, 10L, 11L, 12L);
                assertThat(OrderSteps.read(connection, BUSY, new StoredChanges.Cursor(0, 1, 1), middle, 100)
                                .steps())
                        .as("100 fills of 25 orders, of which 2 have been cancelled")
                        .hasSize(127);
            });

            assertThat(read).isLessThan(BusyLedger.MAX_ROWS_READ);
        }
    }

    /** The range begins in the original layout, and goes on through grouped and ungrouped orders of the compact one. */
    @Test
    void shouldReadEveryStepOnceAcrossTheSwitch() throws SQLException {
        final long after = 48_000;
        final long until = 60_000;
        try (Connection connection = BusyLedger.connect()) {
            final List<String> expected = Sql.list(connection, PLAIN_STEPS, ReplayCostTest::text, after, until);
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);

            final List<String> found = new ArrayList<>();
            StoredChanges.Cursor cursor = new StoredChanges.Cursor(
                    after,
                    StoredChanges.firstIdAfter(connection, "orders", "order_id", "accepted_sequence", after),
                    StoredChanges.firstIdAfter(connection, "trades", "trade_id", "sequence", after));
            while (cursor.after() < until) {
                final StoredChanges.Cursor from = cursor;
                final List<OrderSteps> page = new ArrayList<>();
                final long read =
                        RowsRead.by(connection, () -> page.add(OrderSteps.read(connection, BUSY, from, until, 70)));
                assertThat(read).isLessThan(BusyLedger.MAX_ROWS_READ);
                page.get(0).steps().forEach(step -> found.add(text(step.sequence(), step.orderId(), step.timeNs())));
                cursor = page.get(0).next(from);
            }

            assertThat(expected).hasSizeGreaterThan(2_000);
            assertThat(found.stream().sorted().toList())
                    .isEqualTo(expected.stream().sorted().toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 100, 5_000})
    void shouldReadEveryStepOnceAcrossManyPartitions(final int limit) throws SQLException {
        try (Connection connection = LongLedger.connect()) {
            final long until = Sql.number(connection, "SELECT max(sequence) FROM trades");
            final List<String> expected = Sql.list(connection, PLAIN_STEPS, ReplayCostTest::text, 0, until);
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);

            final List<String> found = new ArrayList<>();
            StoredChanges.Cursor cursor = new StoredChanges.Cursor(0, 1, 1);
            while (cursor.after() < until) {
                final OrderSteps page = OrderSteps.read(connection, BUSY, cursor, until, limit);
                page.steps().forEach(step -> found.add(text(step.sequence(), step.orderId(), step.timeNs())));
                cursor = page.next(cursor);
            }

            assertThat(expected).hasSizeGreaterThan(500);
            assertThat(found.stream().sorted().toList())
                    .isEqualTo(expected.stream().sorted().toList());
        }
    }

    @Test
    void shouldSearchOnlyTheFirstPartitionsForTheFillsOfTheFirstPage() throws SQLException {
        try (Connection connection = LongLedger.connect()) {
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);
            connection.setAutoCommit(false);

            assertThat(OrderSteps.read(connection, BUSY, new StoredChanges.Cursor(0, 0, 0), Long.MAX_VALUE, 5)
                            .steps())
                    .hasAtLeastOneElementOfType(OrderStep.Filled.class);
            assertThat(LongLedger.lockedPartitions(connection))
                    .filteredOn(name -> name.startsWith("trades"))
                    .containsExactly("trades_2024_01_01");
        }
    }

    /** Each search for an order's earlier fills visits every partition, and a page may have thousands of orders. */
    @Test
    void shouldNotSearchForEarlierFillsOfOrdersThatBeginInThePage() throws SQLException {
        final String scans =
                "SELECT sum(seq_scan + idx_scan) FROM pg_stat_xact_user_tables WHERE starts_with(relname, 'trades_')";
        try (Connection connection = BusyLedger.connect()) {
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);
            connection.setAutoCommit(false);
            final List<OrderStep> steps = OrderSteps.read(
                            connection, BUSY, new StoredChanges.Cursor(0, 1, 1), Long.MAX_VALUE, 6_000)
                    .steps();
            final long scansBefore = Sql.number(connection, scans);

            assertThat(new StoredOrders(new InstrumentDirectory()).replay(connection, steps, 0))
                    .hasSameSizeAs(steps);

            assertThat(steps.stream().map(OrderStep::orderId).distinct()).hasSizeGreaterThan(1_000);
            assertThat(Sql.number(connection, scans)).isEqualTo(scansBefore);
        }
    }

    private static String text(final ResultSet row) throws SQLException {
        return text(row.getLong("sequence"), row.getLong("order_id"), OrderRows.epochNs(row, "time"));
    }

    private static String text(final long sequence, final long orderId, final long timeNs) {
        return sequence + " " + orderId + " " + timeNs;
    }
}
