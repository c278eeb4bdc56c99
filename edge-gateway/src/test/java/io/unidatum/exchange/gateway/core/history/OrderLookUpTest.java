package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.CompactLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks orders up by id in a ledger with many partitions. */
@Slow
class OrderLookUpTest {
    private static final int MONTHS = 12;

    /** The binary search reads four months, and the order and its fills may each be in a further one. */
    private static final int MAX_MONTHS_LOCKED = 6;

    private static final TestPostgres.Preparation YEAR =
            (postgres, database) -> new GeneratedLedger(postgres.connections(database), 2).addMonths(MONTHS, 8);

    private static final String MONTHS_LOCKED = """
            SELECT count(DISTINCT from_time) FROM partitions JOIN pg_locks ON relation = to_regclass(name)
            WHERE pid = pg_backend_pid()""";

    private static final String FILLS =
            "SELECT trade_id FROM trades WHERE ? IN (maker_order_id, taker_order_id) ORDER BY trade_id";

    /** Moves December's first order to February and its last trade to January, as a wrong clock would. */
    private static final String STEP_BACK = """
            SET session_replication_role = replica;
            UPDATE $orders SET created_at = '2024-02-10Z'
            WHERE order_id = (SELECT min(order_id) FROM orders WHERE created_at >= '2024-12-01Z');
            UPDATE trades SET traded_at = '2024-01-10Z' WHERE trade_id = (SELECT max(trade_id) FROM trades)""";

    private static final String DAILY_IN_DECEMBER = """
            DROP TABLE order_rows_2024_12_01;
            DELETE FROM partitions WHERE name = 'order_rows_2024_12_01';
            UPDATE partition_plan SET unit = 'day';
            SELECT ensure_partition(plan, day)
            FROM partition_plan plan, generate_series(timestamptz '2024-12-01Z', '2024-12-31Z', '24 hours') day
            WHERE table_name = 'order_rows'""";

    private final TestPostgres postgres = TestPostgres.shared();
    private final OrderRows rows = new OrderRows(new InstrumentDirectory());

    @ParameterizedTest(name = "compact: {0}")
    @ValueSource(booleans = {false, true})
    void shouldLockFewPartitions(final boolean isCompact) throws SQLException {
        try (Connection connection = connect(isCompact)) {
            final List<Long> ids = ids(connection);
            // A transaction keeps the locks of all its statements.
            connection.setAutoCommit(false);
            for (final long id : ids) {
                assertThat(rows.byIds(connection, List.of(id), owner -> true))
                        .extracting(OrderRecord::orderId)
                        .containsExactly(id);
                assertThat(Sql.number(connection, MONTHS_LOCKED)).isBetween(1L, (long) MAX_MONTHS_LOCKED);
                connection.commit();
            }
        }
    }

    @ParameterizedTest(name = "compact: {0}")
    @ValueSource(booleans = {false, true})
    void shouldFindEveryOrderAndFillEvenIfTimeSteppedBack(final boolean isCompact) throws SQLException {
        try (Connection connection = connect(isCompact)) {
            Sql.execute(connection, STEP_BACK.replace("$orders", isCompact ? "order_rows" : "early_orders"));
            final List<Long> ids = ids(connection);

            for (final long id : ids) {
                final List<OrderRecord> found = rows.byIds(connection, List.of(id), owner -> true);
                assertThat(found).extracting(OrderRecord::orderId).containsExactly(id);
                assertThat(found.get(0).fills())
                        .extracting(Fill::tradeId)
                        .isEqualTo(Sql.list(connection, FILLS, row -> row.getLong(1), id));
            }
            assertThat(rows.byIds(connection, ids, owner -> true))
                    .extracting(OrderRecord::orderId)
                    .isEqualTo(ids);
            assertThat(rows.byIds(connection, ids, owner -> false)).isEmpty();
            assertThat(rows.byIds(connection, List.of(0L, Long.MAX_VALUE), owner -> true))
                    .isEmpty();
        }
    }

    @Test
    void shouldSearchAMonthAndTheDaysWithinItAsOnePeriod() throws SQLException {
        final Instant december = GeneratedLedger.startOf(MONTHS - 1);
        try (Connection connection = postgres.connect(postgres.createDatabase(YEAR))) {
            Sql.execute(connection, DAILY_IN_DECEMBER);
            CompactLedger.rewriteFrom(connection, december.plus(Duration.ofDays(14)));
            final long id = Sql.number(connection, "SELECT max(order_id) FROM order_rows");

            final Span first = OrderPeriods.searchOrder(connection, id, id).get(0);

            assertThat(Instant.EPOCH.plusNanos(first.fromNs())).isEqualTo(december);
            assertThat(Instant.EPOCH.plusNanos(first.beforeNs())).isEqualTo(GeneratedLedger.startOf(MONTHS));
            final List<Long> ids = ids(connection);
            assertThat(rows.byIds(connection, ids, owner -> true))
                    .extracting(OrderRecord::orderId)
                    .isEqualTo(ids);
        }
    }

    private Connection connect(final boolean isCompact) throws SQLException {
        final Connection connection = postgres.connect(postgres.createDatabase(YEAR));
        if (isCompact) {
            Sql.execute(
                    connection,
                    "SELECT ensure_partition(plan, from_time) FROM partition_plan plan, partitions p"
                            + " WHERE plan.table_name = 'order_rows' AND p.table_name = 'orders'");
            CompactLedger.rewriteFrom(connection, GeneratedLedger.startOf(MONTHS / 2));
        }
        Sql.execute(connection, PagingPlannerSettings.SETTINGS);
        return connection;
    }

    private static List<Long> ids(final Connection connection) throws SQLException {
        final List<Long> ids = Sql.list(connection, "SELECT order_id FROM orders ORDER BY 1", row -> row.getLong(1));
        assertThat(ids).hasSizeGreaterThan(MONTHS);
        return ids;
    }
}
