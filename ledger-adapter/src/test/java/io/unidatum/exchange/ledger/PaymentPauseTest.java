package io.unidatum.exchange.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.client.BalancesPage;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.cluster.AdapterCommand;
import io.unidatum.exchange.ledger.cluster.CommandGateway;
import io.unidatum.exchange.ledger.cluster.RequestId;
import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.ledger.fence.Term;
import io.unidatum.exchange.ledger.fence.Terms;
import io.unidatum.exchange.ledger.held.PaymentHolds;
import io.unidatum.exchange.ledger.held.WithdrawalPauses;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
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
    void shouldEndAHoldThatTheLedgerReadsOnlyAfterTheResumption() throws SQLException {
        try (Connection connection = postgres.connect(database)) {
            PaymentHolds.end(connection, 100, "ann");
            Sql.change(connection, PaymentHolds.AFTER_GAP, 100L);
            assertThat(WithdrawalPauses.assets(connection)).isEmpty();

            Sql.change(connection, PaymentHolds.AFTER_GAP, 101L);
            assertThat(WithdrawalPauses.assets(connection)).containsExactlyInAnyOrder("BTC", "EUR");
        }
    }

    @Test
    void shouldPayNothingUntilATermHasCaughtUp() throws SQLException {
        final Terms terms = new Terms(true);
        final Term term = terms.begin(Long.parseLong(
                postgres.query(database, "SELECT token FROM ledger_term").get(0)));
        final Database books = new Database(postgres.connections(database), term);
        final AtomicLong committed = new AtomicLong(41);
        final CatchUpWatch watch = new CatchUpWatch(new ClusterAt(42), terms, committed::get);

        watch.doWork();
        assertThat(WithdrawalPauses.unpayable(books)).accepts("BTC");

        committed.set(42);
        watch.doWork();
        assertThat(WithdrawalPauses.unpayable(books)).rejects("BTC");
    }

    private record ClusterAt(long sequence) implements CommandGateway {
        @Override
        public CommandResult execute(final AdapterCommand command, final RequestId id, final long timeoutNs) {
            throw new UnsupportedOperationException();
        }

        @Override
        public BalancesPage balances(final long cursor, final long timeoutNs) {
            return new BalancesPage(sequence, 1, 0, List.of());
        }

        @Override
        public long clusterTimeNs() {
            return 0;
        }

        @Override
        public boolean isConnected() {
            return true;
        }
    }
}
