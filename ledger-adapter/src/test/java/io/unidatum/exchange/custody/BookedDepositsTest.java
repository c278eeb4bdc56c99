package io.unidatum.exchange.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.custody.session.FundsQueries;
import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** Tests that a customer's list of deposits has those that operators have booked with a reference. */
class BookedDepositsTest {
    @Test
    void shouldPageThroughDepositsThatWereCreditedAtOneTime() throws SQLException {
        final DataSource source =
                TestPostgres.shared().connections(TestPostgres.shared().createDatabase());
        new GeneratedLedger(source, 2);
        try (Connection connection = source.getConnection()) {
            Sql.execute(connection, """
                    INSERT INTO deposits
                    SELECT decode(repeat('0' || n, 32), 'hex'), 77, (SELECT min(asset_id) FROM assets), 500, n, 0,
                      now(), gen_random_uuid(), nullif('wire-' || n, 'wire-2'), 'Bank transfer'
                    FROM generate_series(1, 4) n""");

            final List<Map<String, Object>> first = FundsQueries.deposits(connection, 77, null, 2, List.of());
            final String before = (String) first.get(1).get("deposit_id");

            assertThat(first).extracting(row -> row.get("reference")).containsExactly("wire-4", "wire-3");
            assertThat(first.get(0)).containsEntry("status", "credited").containsEntry("label", "Bank transfer");
            assertThat(FundsQueries.deposits(connection, 77, before, 2, List.of()))
                    .extracting(row -> row.get("reference"))
                    .containsExactly("wire-1");
        }
    }
}
