package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.RowsRead;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Checks that a filtered query of a busy account's withdrawals does not read the rows that the filter excludes. */
class WithdrawalQueryCostTest {
    @Test
    void shouldFindRareWithdrawalsWithoutReadingTheOthers() throws SQLException {
        final DataSource source =
                TestPostgres.shared().connections(TestPostgres.shared().createDatabase());
        new GeneratedLedger(source, 2).addFundingRecords(5_000);
        try (Connection connection = source.getConnection()) {
            final long read = RowsRead.by(connection, () -> {
                assertThat(ids(connection, null, null)).containsExactly("5000", "4999");
                assertThat(ids(connection, "USD", "completed")).containsExactly("5000", "4999");
                assertThat(ids(connection, null, "failed")).containsExactly("1");
                assertThat(ids(connection, "A1", null)).containsExactly("2");
                assertThat(ids(connection, null, "pending")).isEmpty();
            });

            assertThat(read).isLessThan(1_000);
        }
    }

    private static List<Object> ids(final Connection connection, final String asset, final String status)
            throws SQLException {
        final FundsQueries.WithdrawalFilter filter =
                new FundsQueries.WithdrawalFilter(GeneratedLedger.BUSY_ACCOUNT, 0, Long.MAX_VALUE, asset, status, 2);
        return FundsQueries.withdrawals(connection, filter, List.of()).stream()
                .map(row -> row.get("withdrawal_id"))
                .toList();
    }
}
