package io.unidatum.exchange.cli.operator.recovery.losses;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.testing.Slow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@Slow
class RestoredLedgerTest {
    private static final String SUB_ACCOUNT = """
            INSERT INTO accounts (account_id, master_account, name, status, fee_tier, max_open_orders,
              max_orders_per_second, sequence, created_at, updated_at)
            VALUES (2000000001, %d, 'desk', 1, 0, 0, 0, 1, now(), now());""";
    private static final String AUDIT = """
            INSERT INTO admin_audit (sequence, occurred_at, event, account_id, actor, request_id, details)
            VALUES (%d, clock_timestamp(), '%s', %d, 0, gen_random_uuid(), '%s');""";
    private static final String REFUND = "{\"kind\": \"ADJUSTMENT\", \"assetId\": 1, \"amount\": \"25\"}";
    private static final String PAID = """
            INSERT INTO assets VALUES (1, 'EUR', 1, now());
            INSERT INTO withdrawals (withdrawal_id, asset_id, state, requested_at, account_id, amount, fee, max_fee,
              address, beneficiary, requested_sequence, ended_sequence, ended_at, request_id, actor)
            VALUES (7, 1, 2, '2026-01-01Z', 1001, 5, 1, 9223372036854775807, 'a', 'Zoe', 3, 4, '2026-01-02Z',
              '00000000-0000-0000-0000-000000000001', 0);""";
    private static final String KEPT = "SELECT lost_withdrawals::text FROM lost_withdrawals";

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
    void shouldMissOnlyTheCancelsOfOpenWithdrawalsThatHaveNone() throws SQLException {
        postgres.execute(restored, """
                INSERT INTO assets VALUES (1, 'EUR', 1, now());
                INSERT INTO withdrawals (withdrawal_id, state, cancel_requested_at, asset_id, requested_at, account_id,
                  amount, fee, address, requested_sequence, request_id, actor)
                SELECT *, 1, now(), 1001, 5, 0, 'a', 1, gen_random_uuid(), 0
                FROM (VALUES (1, 1, NULL), (2, 1, now()), (3, 3, NULL), (4, 1, NULL)) v""");
        final StringBuilder cancels = new StringBuilder();
        int sequence = 0;
        for (final int id : new int[] {1, 1, 2, 3, 4, 5}) {
            cancels.append(AUDIT.formatted(++sequence, RecordedChange.CANCEL, 1001, "{\"withdrawalId\": " + id + "}"));
        }

        final List<Long> missing = new ArrayList<>();
        try (Connection connection = postgres.connect(restored)) {
            for (final RecordedChange cancel : changesOf(cancels.toString())) {
                if (new RestoredLedger(connection).lacksCancel(cancel)) {
                    missing.add(cancel.number("withdrawalId"));
                }
            }
        }

        assertThat(missing).containsExactly(1L, 4L);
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
            RecoveryPause.beginTakeOver(connection, 1);
            assertThat(ledger.doubtfulWithdrawals()).singleElement().asString().contains("end-withdrawal 2 ");
        }
    }

    @Test
    void shouldKeepTheKeyOfALostWithdrawalThroughASecondRestore() throws SQLException {
        keep(restored, changesOf(PAID));
        keep(restored, changesOf(PAID));
        assertThat(postgres.query(restored, KEPT))
                .singleElement()
                .asString()
                .startsWith("(1001,7,EUR,5,a,2,,,,00000000-0000-0000-0000-000000000001,1,9223372036854775807,")
                .doesNotContain("Zoe");

        postgres.execute(restored, "INSERT INTO journal_position VALUES ('ledger', 9, 0, 0, 0, 0, 0)");
        final StringWriter script = new StringWriter();
        new PreviousLedger(postgres.connections(restored)).save(new PrintWriter(script), 9);
        final String extract = postgres.createEmptyDatabase();
        postgres.execute(extract, script.toString());
        final String restoredAgain = postgres.createDatabase();
        try (Connection connection = postgres.connect(restoredAgain)) {
            keep(
                    restoredAgain,
                    new RestoredLedger(connection).changesOf(ReplacedDatabase.in(postgres.connections(extract))));
        }

        assertThat(postgres.query(restoredAgain, KEPT)).isEqualTo(postgres.query(restored, KEPT));
    }

    @Test
    void shouldKeepAWithdrawalThatAnOlderExtractHasWithoutItsKeyUntilTheKeyIsFound() throws SQLException {
        final RecordedChange whole = changesOf(PAID).get(0);
        final List<RecordedChange> older = List.of(new RecordedChange(
                whole.sequence(),
                whole.time(),
                whole.event(),
                whole.account(),
                whole.fields("id", "asset", "amount", "address", "state")));
        final String keys = "SELECT count(*) || ' ' || count(request_id) FROM lost_withdrawals";

        keep(restored, older);
        assertThat(postgres.query(restored, keys)).containsExactly("1 0");
        keep(restored, List.of(whole));
        keep(restored, older);
        assertThat(postgres.query(restored, keys)).containsExactly("1 1");
    }

    @Test
    void shouldNotCountAWithdrawalAsLostIfOnlyItsEndIs() throws SQLException {
        postgres.execute(restored, PAID + "UPDATE withdrawals SET state = 1");

        keep(restored, changesOf(PAID));

        assertThat(postgres.query(restored, KEPT)).isEmpty();
    }

    private void keep(final String database, final List<RecordedChange> changes) throws SQLException {
        try (Connection connection = postgres.connect(database)) {
            new LostKeys(connection).keep(changes);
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
