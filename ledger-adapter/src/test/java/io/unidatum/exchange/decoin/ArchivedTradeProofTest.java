package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settlement proofs of trades in and next to an archived period. */
@Slow
class ArchivedTradeProofTest {
    @Test
    void shouldNotProveATradeFromPartOfItsBatch(@TempDir final Path folder) throws SQLException, IOException {
        final DataSource source =
                TestPostgres.shared().connections(TestPostgres.shared().createDatabase());
        new GeneratedLedger(source, 2).addMonths(2, 8).markReconciled();
        try (Connection connection = source.getConnection();
                HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            Sql.execute(connection, "UPDATE assets SET name = 'DEC' WHERE name = 'USD'");
            Sql.execute(
                    connection,
                    "INSERT INTO settlement_batches VALUES (1, 1, 0, 6, 10, 4, '', 0, 0, 'confirmed', now())");
            archive.archive(GeneratedLedger.startOf(1));

            assertThat(TradeProofs.respond(connection, 1).status()).isEqualTo(410);
            assertThat(TradeProofs.respond(connection, 10).status()).isEqualTo(410);
            assertThat(TradeProofs.respond(connection, 11).status()).isEqualTo(200);
            assertThat(TradeProofs.respond(connection, 17).status()).isEqualTo(404);
        }
    }
}
