package io.unidatum.exchange.cli.operator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.held.PaymentHolds;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoredLedgerTest {
    private static final String SUB_ACCOUNT = """
            INSERT INTO accounts (account_id, master_account, name, status, fee_tier, max_open_orders,
              max_orders_per_second, sequence, created_at, updated_at)
            VALUES (2000000001, %d, 'desk', 1, 0, 0, 0, 1, now(), now());""";
    private static final String AUDIT = """
            INSERT INTO admin_audit (sequence, occurred_at, event, account_id, actor, request_id, details)
            VALUES (%d, clock_timestamp(), '%s', %d, 0, gen_random_uuid(), '%s');""";
    private static final String REFUND = "{\"kind\": \"ADJUSTMENT\", \"assetId\": 1, \"amount\": \"25\"}";

    private final TestPostgres postgres = TestPostgres.shared();
    private final String restored = postgres.createDatabase();

    @Test
    void shouldNotCountTheRepairOfAnAdjustmentAsAnotherOne() throws SQLException {
        final String first =
                AUDIT.formatted(1, "BalanceChanged", 1001, REFUND) + AUDIT.formatted(2, "BalanceChanged", 1001, REFUND);
        final String repair = AUDIT.formatted(3, "BalanceChanged", 1001, REFUND);

        assertThat(changesOf(first, repair))
                .extracting(RecordedChange::sequence)
                .containsExactly(2L, 3L);
    }

    @Test
    void shouldGiveALostSubAccountsMoneyToItsFirmAndNothingToTheNumbersNewOwner() throws SQLException {
        postgres.execute(restored, SUB_ACCOUNT.formatted(1002));

        final List<RecordedChange> changes = changesOf(SUB_ACCOUNT.formatted(1001)
                + AUDIT.formatted(1, "BalanceChanged", 2000000001, REFUND)
                + AUDIT.formatted(2, "AccountChanged", 2000000001, "{\"status\": \"BLOCKED\"}"));

        assertThat(changes).extracting(RecordedChange::account).containsExactly(1001L);
    }

    @Test
    void shouldKnowWhatKeepsAHoldWithoutTheOldDatabase() throws SQLException {
        postgres.execute(restored, """
                INSERT INTO assets VALUES (1, 'EUR', 1, now()), (2, 'ETH', 1, now());
                INSERT INTO withdrawals (withdrawal_id, asset_id, state, requested_at, account_id, amount, fee, address,
                  requested_sequence, request_id, actor)
                SELECT *, 1001, 5, 0, 'a', 1, gen_random_uuid(), 0
                FROM (VALUES (1, 1, 2, now()), (2, 1, 1, now()), (3, 2, 1, now()), (4, 1, 1, 'infinity')) v""");
        try (Connection connection = postgres.connect(restored)) {
            final RestoredLedger ledger = new RestoredLedger(connection);
            PaymentHolds.holdUntilRepaired(connection, 1);
            assertThat(ledger.doubtfulWithdrawals()).singleElement().asString().contains("end-withdrawal 2 ");
            assertThat(ledger.hasComparedSinceTheLastHold()).isFalse();

            postgres.execute(restored, "INSERT INTO replaced_databases VALUES (now(), now())");
            assertThat(ledger.hasComparedSinceTheLastHold()).isTrue();

            PaymentHolds.end(connection, 1, "ann");
            assertThat(ledger.hasComparedSinceTheLastHold()).isFalse();
        }
    }

    /** Takes the SQL that fills each replaced database. */
    private List<RecordedChange> changesOf(final String... contents) throws SQLException {
        final List<ReplacedDatabase> replaced = new ArrayList<>();
        for (final String content : contents) {
            final String database = postgres.createDatabase();
            postgres.execute(database, content + "INSERT INTO journal_position VALUES ('ledger', 9, 0, 0, 0, 0, 0)");
            replaced.addAll(ReplacedDatabase.in(postgres.connections(database)));
        }
        try (Connection connection = postgres.connect(restored)) {
            return new RestoredLedger(connection).changesOf(replaced);
        }
    }
}
