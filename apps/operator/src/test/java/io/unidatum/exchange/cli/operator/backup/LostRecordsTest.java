package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class LostRecordsTest {
    /** The sequence of the generated ledger's second trade. */
    private static final long RESTORED_SEQUENCE = 43;

    private final TestPostgres postgres = TestPostgres.shared();
    private final DataSource source = postgres.connections(postgres.createDatabase());

    @Test
    void shouldListTheSameRecordsInEitherLayout() throws SQLException {
        final GeneratedLedger ledger = new GeneratedLedger(source, 2).addMonths(1, 8);
        final String original = lostRecords();
        assertThat(original).contains("order_id=10 ", "trade_id=8 ", "account_id=1 asset=USD");

        ledger.switchLayoutHalfwayThrough(0);

        assertThat(lostRecords().lines())
                .containsExactlyInAnyOrderElementsOf(original.lines().toList());
    }

    @Test
    void shouldNotReportZeroLossesIfTheLedgerIsBehind() throws SQLException {
        final StringWriter text = new StringWriter();

        final long lost = new LostRecords(source, new PrintWriter(text)).print(RESTORED_SEQUENCE);

        assertThat(lost).isPositive();
        assertThat(text.toString())
                .contains("PostgreSQL is at sequence 0, behind 43", "--node-dir")
                .doesNotContain("nothing is lost");
    }

    @Test
    void shouldCountABatchThatWasSettledAheadOfTheLedger() throws SQLException {
        try (Connection connection = source.getConnection()) {
            assertThat(Sql.number(connection, LostRecords.LAST_EVENT)).isZero();
            Sql.execute(
                    connection,
                    "INSERT INTO settlement_batches VALUES (1, 1, 77, 0, 4, 4, '', 0, 0, 'confirmed', now())");
            assertThat(Sql.number(connection, LostRecords.LAST_EVENT)).isEqualTo(77);
        }
    }

    private String lostRecords() throws SQLException {
        final StringWriter text = new StringWriter();
        new LostRecords(source, new PrintWriter(text)).print(RESTORED_SEQUENCE);
        return text.toString();
    }
}
