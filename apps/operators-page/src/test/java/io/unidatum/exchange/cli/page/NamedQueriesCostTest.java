package io.unidatum.exchange.cli.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.BusyLedger;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.LongLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the queries for a very active customer read only a small part of the history. */
@Slow
class NamedQueriesCostTest {
    @ParameterizedTest
    @CsvSource({
        "orders,51",
        "fills,51",
        "deposits,51",
        "withdrawals,51",
        "changes,0",
        "money-checks,0",
        "arriving,0",
        "archived,0"
    })
    void shouldReadAboutOnePage(final String list, final int rows) throws SQLException {
        final NamedQueries queries = new NamedQueries(null);
        final Map<String, Object> values = Map.of("account", GeneratedLedger.BUSY_ACCOUNT, "before", Long.MAX_VALUE);
        try (Connection connection = BusyLedger.connect()) {
            final long read = RowsRead.by(connection, () -> assertThat(queries.run(connection, list, values))
                    .hasSize(rows));

            assertThat(read).isLessThan(BusyLedger.MAX_ROWS_READ);
        }
    }

    /** The pages begin before the switch to the compact layout, just after it, and among grouped orders. */
    @ParameterizedTest
    @ValueSource(longs = {10_000, 20_100, 26_800, 59_000})
    void shouldListEveryOrder(final long before) throws SQLException {
        final String plain =
                "SELECT order_id FROM orders WHERE account_id = 1000 AND order_id < ? ORDER BY 1 DESC LIMIT 51";
        final Map<String, Object> values = Map.of("account", GeneratedLedger.BUSY_ACCOUNT, "before", before);
        try (Connection connection = BusyLedger.connect()) {
            assertThat(new NamedQueries(null).run(connection, "orders", values))
                    .extracting(row -> row.get("id"))
                    .containsExactlyElementsOf(Sql.list(connection, plain, row -> row.getString(1), before));
        }
    }

    @Test
    void shouldListEveryFillOfManyPartitions() throws SQLException {
        final String plain =
                "SELECT trade_id FROM trades WHERE maker_account = 1000 AND trade_id < ? ORDER BY 1 DESC LIMIT 51";
        final NamedQueries queries = new NamedQueries(null);
        try (Connection connection = LongLedger.connect()) {
            for (long before = 2_000; before > 0; before -= 45) {
                final Map<String, Object> values = Map.of("account", GeneratedLedger.BUSY_ACCOUNT, "before", before);

                assertThat(queries.run(connection, "fills", values))
                        .extracting(row -> row.get("id"))
                        .isNotEmpty()
                        .containsExactlyElementsOf(Sql.list(connection, plain, row -> row.getString(1), before));
            }
        }
    }

    @Test
    void shouldSearchOnlyTheNewestPartitionsForTheNewestFills() throws SQLException {
        final Map<String, Object> values = Map.of("account", GeneratedLedger.BUSY_ACCOUNT, "before", Long.MAX_VALUE);
        try (Connection connection = LongLedger.connect()) {
            connection.setAutoCommit(false);

            assertThat(new NamedQueries(null).run(connection, "fills", values)).hasSize(51);
            assertThat(LongLedger.lockedPartitions(connection)).isNotEmpty().hasSizeLessThanOrEqualTo(5);
        }
    }
}
