package io.unidatum.exchange.cli.operator.recovery.losses;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.archive.HistoryArchive;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PreviousLedgerTest {
    private final TestPostgres postgres = TestPostgres.shared();

    @Test
    void shouldCountTheIdsOfArchivedRows(@TempDir final Path folder) throws Exception {
        final String database = postgres.createDatabase();
        final DataSource source = postgres.connections(database);
        new GeneratedLedger(source, 2)
                .addMonths(1, 8)
                .switchLayoutHalfwayThrough(0)
                .markReconciled();
        postgres.execute(database, "UPDATE journal_position SET journal_time = journal_time + interval '1 month'");
        assertThat(new PreviousLedger(source).lastIds()).isEqualTo(new LastIds(10, 8, 0));
        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            assertThat(archive.archive(GeneratedLedger.startOf(1))).isOne();
        }

        assertThat(new PreviousLedger(source).lastIds()).isEqualTo(new LastIds(10, 8, 0));
    }

    @Test
    void shouldCountTradesThatWereSettledAheadOfTheLedger() throws Exception {
        final String database = postgres.createDatabase();
        postgres.execute(database, """
                INSERT INTO settlement_control (chain, custody_wallets, clearing_wallets, node_height, last_trade_id)
                VALUES (1, 8, 4, 0, 12)""");

        assertThat(new PreviousLedger(postgres.connections(database)).lastIds()).isEqualTo(new LastIds(0, 12, 0));
    }
}
