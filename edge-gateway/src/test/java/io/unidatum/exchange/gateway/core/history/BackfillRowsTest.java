package io.unidatum.exchange.gateway.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderBackfill;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.PagingPlannerSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

@Slow
class BackfillRowsTest {
    private static final String ORDERS = "SELECT order_id FROM orders ORDER BY order_id LIMIT 497";
    private static final String FILLS =
            "SELECT trade_id FROM trades WHERE ? IN (maker_order_id, taker_order_id) ORDER BY trade_id";

    /** Stands in for the timeout: a statement fails if it sorts more than a few hundred fills. */
    private static final String SMALL_STATEMENTS_ONLY = "SET work_mem = '64kB'; SET temp_file_limit = 0";

    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldReadTheFillsOfManyOrdersInSmallStatements() throws SQLException {
        final String database = postgres.createDatabase();
        new GeneratedLedger(postgres.connections(database), 2).addMonths(1, 800);
        try (Connection connection = postgres.connect(database)) {
            final List<Long> ids = Sql.list(connection, ORDERS, row -> row.getLong(1));
            Sql.execute(connection, PagingPlannerSettings.SETTINGS);
            Sql.execute(connection, SMALL_STATEMENTS_ONLY);

            final List<OrderBackfill> orders = BackfillRows.read(connection, ids);

            assertThat(orders).extracting(OrderBackfill::orderId).containsExactlyInAnyOrderElementsOf(ids);
            for (final OrderBackfill order : orders) {
                assertThat(order.fills())
                        .extracting(FillView::tradeId)
                        .isNotEmpty()
                        .isEqualTo(Sql.list(connection, FILLS, row -> row.getLong(1), order.orderId()));
            }
        }
    }
}
