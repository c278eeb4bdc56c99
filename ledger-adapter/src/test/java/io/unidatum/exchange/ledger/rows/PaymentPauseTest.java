package io.unidatum.exchange.ledger.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.fixtures.postgres.Treasury;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what makes the ledger's writer stop payments. */
class PaymentPauseTest {
    private final TestPostgres postgres = TestPostgres.shared();
    private final String database = postgres.createDatabase();

    @BeforeEach
    void createAssets() throws SQLException {
        postgres.execute(database, "INSERT INTO assets VALUES (1, 'BTC', 1, now()), (2, 'EUR', 1, now())");
    }

    @Test
    void shouldPauseAnAssetInTheTransactionThatWritesANegativeBalance() throws SQLException {
        final BalanceRows rows = new BalanceRows();
        rows.set(1001, 1, 0, 0, 5);
        rows.set(1001, 2, 3, -1, 5);
        rows.add(1, 1, -4, 5);
        rows.seal();

        try (Connection connection = postgres.connect(database)) {
            rows.write(connection);

            assertThat(WithdrawalPauses.assets(connection)).containsExactly("EUR");
        }
    }

    @Test
    void shouldPauseAllAssetsOnceForATakeOverAndItsGap() throws SQLException {
        try (Connection connection = postgres.connect(database)) {
            Sql.change(connection, RecoveryPause.AT_GAP, 100L, RecoveryPause.RESTORE.detail());
            assertThat(RecoveryPause.RESTORE.since(connection)).isPresent();

            RecoveryPause.beginTakeOver(connection, 100);
            assertThat(Sql.change(connection, RecoveryPause.AT_GAP, 100L, RecoveryPause.RESTORE.detail()))
                    .as("the writer stops if a change finds no row")
                    .isOne();
            assertThat(WithdrawalPauses.assets(connection)).containsExactlyInAnyOrder("BTC", "EUR");
            assertThat(WithdrawalPauses.reasons(connection)).containsExactly(RecoveryPause.TAKE_OVER.detail());
            assertThat(RecoveryPause.RESTORE.since(connection)).isEmpty();

            Treasury.releasePauses(connection);
            RecoveryPause.beginTakeOver(connection, 100);
            assertThat(WithdrawalPauses.assets(connection)).isEmpty();
        }
    }
}
