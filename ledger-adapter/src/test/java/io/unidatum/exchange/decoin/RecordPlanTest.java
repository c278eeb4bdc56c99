package io.unidatum.exchange.decoin;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks that a window's writes do not slow down with the number of open transfers, whatever the planner's statistics.
 */
class RecordPlanTest {
    private static final String BATCHES = """
            INSERT INTO settlement_batches (batch_id, chain, journal_sequence, after_trade_id, last_trade_id, trades,
              transfers, amount, state, created_at)
            SELECT g, 1, g, g, g, 0, 1, 1, ?, now() FROM generate_series(?, ?) g""";
    private static final String TRANSFERS = """
            INSERT INTO settlement_transfers (transfer_id, batch_id, chain, recipient_wallet, amount, nonce, tx_id,
              body, state, created_at)
            SELECT g, g, 1, 1, 1, g, md5(g::text), 'x', ?, now() FROM generate_series(?, ?) g""";
    private static final String ROWS_READ = """
            SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class
            WHERE relname LIKE 'settlement_transfers%' OR relname LIKE 'settlement_batches%'""";

    @Test
    void shouldReadFewRowsWhileManyTransfersAreOpen() throws Exception {
        final TestPostgres postgres = TestPostgres.shared();
        try (HikariDataSource pool = postgres.dataSource(postgres.createDatabase(), 1)) {
            final Database database = new Database(pool);
            database.change(connection -> {
                Sql.execute(
                        connection,
                        "INSERT INTO settlement_wallets (wallet_id, kind, kind_index, key_path, address, next_nonce,"
                                + " confirmed, target) VALUES (1, 'custody', 0, 'k', 'a', 0, 0, 0)");
                insert(connection, "confirmed", 1, 1_000);
                Sql.execute(connection, "ANALYZE settlement_transfers, settlement_batches");
                insert(connection, "prepared", 1_001, 2_000);
            });
            final long read = database.byIndex(connection -> {
                final long before = Sql.number(connection, ROWS_READ);
                final List<OpenTransfer> transfers = List.of(transfer(1_999), transfer(2_000));
                TransferRecords.accepted(connection, transfers);
                BatchRecords.advance(connection, Set.of(1_999L, 2_000L), 0);
                TransferRecords.confirmed(connection, Map.of(transfers.get(0), 7L), 0);
                BatchRecords.advance(connection, Set.of(1_998L, 1_999L, 2_000L), 0);
                return Sql.number(connection, ROWS_READ) - before;
            });
            assertThat(read).isBetween(1L, 100L);
            final List<String> states = database.byIndex(connection -> Sql.list(
                    connection,
                    "SELECT concat_ws(' ', state, accepted_at IS NOT NULL, finished_at IS NOT NULL)"
                            + " FROM settlement_batches WHERE batch_id >= 1998 ORDER BY batch_id",
                    row -> row.getString(1)));
            assertThat(states).containsExactly("prepared f f", "confirmed t t", "pending t f");
        }
    }

    private static void insert(final Connection connection, final String state, final int first, final int last)
            throws SQLException {
        Sql.change(connection, BATCHES, state, first, last);
        Sql.change(connection, TRANSFERS, state, first, last);
    }

    private static OpenTransfer transfer(final long id) {
        return new OpenTransfer(
                OpenTransfer.Kind.SETTLEMENT,
                id,
                id,
                null,
                null,
                1,
                id,
                "tx",
                "x",
                OpenTransfer.State.PREPARED,
                0,
                0,
                0);
    }
}
