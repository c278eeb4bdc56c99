package io.unidatum.exchange.cli.operator.recovery.losses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.operator.recovery.losses.AdoptionRequest.LostPayment;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the handshake between the command and the ledger adapter through a real PostgreSQL. */
class AdoptionRequestTest {
    private static final String ADDRESS = "DEC00112233445566778899aabbccddeeff00112233";

    private static String ledger;

    @BeforeAll
    static void createDatabase() throws SQLException {
        ledger = TestPostgres.shared().createDatabase();
        execute("""
                INSERT INTO settlement_control (chain, custody_wallets, clearing_wallets, node_height, last_trade_id)
                  VALUES (1, 8, 4, 0, 0);
                INSERT INTO assets VALUES (7, 'DEC', 1, now())""");
    }

    @Test
    void shouldSubmitTheRequestAndReportTheFindings() throws Exception {
        final AdoptionRequest order = new AdoptionRequest(database(ledger));
        assertThat(order.isStopped()).isFalse();
        final CompletableFuture<String> given = CompletableFuture.supplyAsync(() -> {
            try {
                return order.submit(true, 41);
            } catch (final SQLException ex) {
                throw new IllegalStateException(ex);
            }
        });
        await().atMost(Duration.ofSeconds(30)).until(order::isStopped);
        // Acknowledge the request as the adapter would.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> update("UPDATE settlement_control SET resume = NULL, stop_reason = NULL"
                                + " WHERE resume = 'ADOPT' AND resume_sequence = 41 AND stopped_at IS NOT NULL")
                        == 1);
        execute("""
                INSERT INTO settlement_adoptions (chain, tx_id, kind, subject, sender_wallet, recipient, amount,
                  network_fee, is_booked) VALUES
                  (1, 'aa', 'settlement', 5, 1, 'x', 100000000, 0, true),
                  (1, 'bb', 'settlement', 6, 1, 'x', 50000000, 0, true),
                  (1, 'cc', 'sweep', 1001, -1001, 'x', 300000000, 0, true),
                  (1, 'dd', 'payout', 8, 1, 'ADDRESS', 200000000, 1000, false),
                  (1, 'ee', 'payout', 7, 1, 'y', 100000000, 0, true)""".replace("ADDRESS", ADDRESS));

        assertThat(given.get(30, TimeUnit.SECONDS)).isNull();
        assertThat(order.found())
                .containsExactly(
                        "sweeps of deposits: 1, 3.00000000 DEC",
                        "transfers between wallets: 2, 1.50000000 DEC",
                        "withdrawal 7: 1.00000000 DEC to y by ee",
                        "withdrawal 8: 2.00000000 DEC to " + ADDRESS
                                + " by dd, which the restored exchange does not know");
        assertThat(order.asset()).isEqualTo(7);
        assertThat(order.lastIds()).isEqualTo(new LastIds(0, 0, 8));

        final LostPayment lost = new LostPayment("dd", 8, ADDRESS, 200_000_000, 1_000);
        assertThat(order.lostPayments()).containsExactly(lost);
        assertThat(order.isDebited(1001, "withdrawal 8, paid by dd")).isFalse();
        order.markDebited(lost, 1001);
        assertThat(order.lostPayments()).isEmpty();
    }

    @Test
    void shouldFailIfTheAuditAfterTheAdoptionStopsSettlementAgain() throws Exception {
        final FutureTask<String> given = new FutureTask<>(() -> new AdoptionRequest(database(ledger)).submit(true, 7));
        Daemons.start("adopt", given);
        await().until(() -> update("UPDATE settlement_control SET resume = NULL, stop_reason = NULL,"
                        + " awaits_audit = true WHERE resume_sequence = 7")
                == 1);

        await().during(Duration.ofMillis(600)).until(() -> !given.isDone());
        execute("UPDATE settlement_control SET stop_reason = 'a wallet differs'");

        assertThat(given.get(30, TimeUnit.SECONDS)).isEqualTo("a wallet differs");
        execute("UPDATE settlement_control SET stop_reason = NULL, awaits_audit = false");
    }

    @Test
    void shouldFindAWithdrawalsAccountInThePreviousLedger() throws Exception {
        final LostPayment lost = new LostPayment("dd", 8, ADDRESS, 200_000_000, 1_000);
        final PreviousLedger none = new PreviousLedger(database("exchange_before_restore"));
        assertThat(none.accountOf(lost)).isEmpty();
        assertThat(none.lastIds()).isEqualTo(LastIds.NONE);

        execute("""
                INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, state,
                  requested_sequence, requested_at, request_id, actor)
                VALUES (8, 1001, 7, 200000000, 0, 'ADDRESS', 1, 1, now(),
                  gen_random_uuid(), 0)""".replace("ADDRESS", ADDRESS));
        final PreviousLedger books = new PreviousLedger(database(ledger));
        assertThat(books.accountOf(lost)).contains(1001L);
        assertThat(books.lastIds()).isEqualTo(new LastIds(0, 0, 8));
    }

    @Test
    void shouldResumeAccountNumbersFromTheLastUserAndIgnoreSubAccounts() throws SQLException {
        execute("CREATE SCHEMA people; CREATE SEQUENCE people.account_number START 1000000000");
        execute("INSERT INTO accounts SELECT id, 1, 0, 0, 0, 1, now(), now()"
                + " FROM unnest('{1000000007, 2000000000}'::bigint[])" + " AS id");

        new PreviousLedger(database(ledger)).skipAccounts(database(ledger));

        try (Connection connection = database(ledger).getConnection()) {
            assertThat(Sql.number(connection, "SELECT nextval('people.account_number')"))
                    .isEqualTo(1_000_000_008);
        }
    }

    private static DataSource database(final String name) {
        final Properties properties = new Properties();
        properties.setProperty("user", TestPostgres.USER);
        return new PostgresServers(
                "jdbc:postgresql://127.0.0.1:" + TestPostgres.shared().port() + "/" + name, properties);
    }

    private static void execute(final String sql) throws SQLException {
        update(sql);
    }

    private static int update(final String sql) throws SQLException {
        try (Connection connection = database(ledger).getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }
}
