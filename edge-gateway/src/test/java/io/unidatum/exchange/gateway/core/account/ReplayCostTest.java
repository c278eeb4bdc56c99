package io.unidatum.exchange.gateway.core.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.ledger.BusyLedger;
import io.unidatum.exchange.ledger.GeneratedLedger;
import io.unidatum.exchange.ledger.RowsRead;
import io.unidatum.exchange.runtime.postgres.PagePlans;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that a replay for a busy account reads one page at a time, wherever it starts. */
class ReplayCostTest {
    private static final Set<Long> BUSY = Set.of(GeneratedLedger.BUSY_ACCOUNT);

    @Test
    void shouldReadOnlyTheNextChanges() throws SQLException {
        final long middle = GeneratedLedger.FUNDING_SEQUENCE + 10L * BusyLedger.FUNDING_RECORDS / 2;
        try (Connection connection = BusyLedger.connect()) {
            Sql.execute(connection, PagePlans.SETTINGS);

            final long read = RowsRead.by(connection, () -> {
                assertThat(StoredFunds.read(connection, BUSY, middle + 1, 5))
                        .extracting(funding -> funding.sequence() - middle)
                        .containsExactly(2L, 3L, 10L, 11L, 12L);
                assertThat(OrderSteps.read(connection, BUSY, new StoredChanges.Cursor(0, 1, 1), middle, 100)
                                .steps())
                        .as("100 fills of 25 orders")
                        .hasSize(125);
            });

            assertThat(read).isLessThan(BusyLedger.MAX_ROWS_READ);
        }
    }
}
