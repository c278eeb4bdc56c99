package io.unidatum.exchange.ledger.archive;

import static io.unidatum.exchange.fixtures.postgres.GeneratedLedger.startOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.GeneratedLedger;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the stored one-second candles follow trades that this release's writer has not summed up. */
@Slow
class SecondCandlesTest {
    private static final String PLAIN = """
            SELECT instrument_id, date_trunc('second', traded_at), count(*), sum(quantity), max(trade_id)
            FROM trades WHERE traded_at >= '%s' GROUP BY 1, 2 ORDER BY 1, 2""";
    private static final String STORED =
            "SELECT instrument_id, start, trades, volume, last_trade_id FROM second_candles ORDER BY 1, 2";

    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase();
    private final DataSource source = postgres.connections(database);

    @TempDir
    private Path folder;

    @BeforeEach
    void generate() throws SQLException {
        new GeneratedLedger(source, 4).addMonths(3, 40).markReconciled();
    }

    @Test
    void shouldDropArchivedSecondsAndRebuildThemAfterARestore() throws SQLException, IOException {
        // The fills of this open order stay in the database.
        postgres.execute(database, "UPDATE early_orders SET status = 2 WHERE order_id = 1");
        assertThat(afterAStandbysTick()).isNotEmpty().isEqualTo(plainFromMonth(0));

        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            archive.archive(startOf(2));
            assertThat(afterAStandbysTick()).isEqualTo(plainFromMonth(2));

            archive.restore(startOf(1), startOf(2));
            assertThat(afterAStandbysTick()).isEqualTo(plainFromMonth(1));

            archive.restore(startOf(0), startOf(1));
            assertThat(afterAStandbysTick()).isEqualTo(plainFromMonth(0));
        }
    }

    @Test
    void shouldNotDoubleAPeriodThatIsRestoredWhileItsSecondsAreDropped() throws SQLException, IOException {
        final List<String> all = afterAStandbysTick();

        try (HistoryArchive archive = HistoryArchive.open(source, folder, step -> {})) {
            archive.archive(startOf(1));
            postgres.execute(database, "SELECT sum_up_seconds(1) FROM generate_series(1, 5)");
            assertThat(postgres.query(database, STORED)).hasSize(all.size() - 5);
            archive.restore(startOf(0), startOf(1));
        }

        assertThat(afterAStandbysTick()).isEqualTo(all);
    }

    private List<String> afterAStandbysTick() throws SQLException {
        try (HistoryMaintenance maintenance = new HistoryMaintenance(new ArchiveContext(), () -> source)) {
            maintenance.terms(new Terms());
            maintenance.tick();
        }
        return postgres.query(database, STORED);
    }

    private List<String> plainFromMonth(final int month) throws SQLException {
        return postgres.query(database, PLAIN.formatted(startOf(month)));
    }
}
