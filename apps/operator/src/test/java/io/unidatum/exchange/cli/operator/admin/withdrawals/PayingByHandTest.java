package io.unidatum.exchange.cli.operator.admin.withdrawals;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.operator.admin.OperatorEnvironment;
import io.unidatum.exchange.cli.operator.admin.action.OneTimeCommand;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.fixtures.postgres.Treasury;
import io.unidatum.exchange.ledger.held.RecoveryPause;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import javax.sql.DataSource;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the commands tell a clerk who pays withdrawals by hand. Each test has accounts of its own. */
@Slow
class PayingByHandTest {
    private static InProcessExchange exchange;
    private static DataSource ledger;
    private static Map<String, String> environment;

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        final TestDatabase database = new TestDatabase(TestPostgres.shared());
        exchange = new ExchangeBuilder()
                .fundedAccounts(8)
                .then(started -> started.commit(TestCommands.withdrawalRules(USD, 0, 1)))
                .ledgerWithChecks(database::configureLedger)
                .launch();
        final Properties login = new Properties();
        login.setProperty("user", TestPostgres.USER);
        ledger = new PostgresServers(database.url(), login);
        environment = OperatorEnvironment.of(exchange, database, folder);
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(exchange);
    }

    @Test
    void shouldListThePayableFirstAndTheOthersBelowTheirReasons() throws SQLException {
        final long waiting = withdraw(1001, "waiting");
        final long held = withdraw(1001, "accepted");
        final long payable = withdraw(1001, "accepted");
        final long alsoWaiting = withdraw(1001, "waiting");
        admin("withdrawals 1001");
        change("INSERT INTO held_items (kind, item, reason, detail) VALUES ('withdrawal', ?, '', '')", "" + held);

        final Output list = admin("withdrawals 1001");

        assertThat(list.both().lines().map(line -> line.replaceAll("(?<=\\d) +1001 .*| +ACCOUNT .*| \\d+\\)", "")))
                .containsExactly(
                        "WITHDRAWAL",
                        "" + payable,
                        "Warning: do not pay withdrawals " + waiting + ", " + alsoWaiting + ": the check is waiting",
                        "" + waiting,
                        "" + alsoWaiting,
                        "Warning: do not pay withdrawal " + held + ": the payment is a held item",
                        "" + held,
                        "Note: withdrawals " + held + ", " + payable + " may have been paid",
                        "(sequence");
        assertThat(list.out().lines().skip(1).limit(4))
                .as("the rows that scripts read")
                .allMatch(row -> row.matches(
                        "\\d+ +1001 +USD +100 +0 \\S+Z +DE03" + (row.startsWith(payable + " ") ? "" : " DO NOT PAY")));
    }

    @Test
    void shouldWarnOfABlockUntilItEnds() throws SQLException {
        final long first = withdraw(1002, "waiting");
        final long second = withdraw(1002, "accepted");
        admin("kill-switch 1002");

        assertThat(admin("withdrawals").both())
                .contains("do not pay withdrawal " + second + ": the account is blocked\n");
        assertThat(admin("end-withdrawal " + first + " --completed wire-1").out())
                .matches("Withdrawal .* is completed, .* \\(sequence \\d+\\)\n"
                        + "Warning: it was not payable: the account is blocked; the check is waiting\n");

        admin("set-account 1002 --status active");
        assertThat(admin("withdrawals 1002").both()).doesNotContain("Warning");
        assertThat(admin("end-withdrawal " + second + " --completed wire-2").both())
                .doesNotContain("Warning");
    }

    @Test
    void shouldNotWarnOfAWithdrawalThatIsNotPaid() throws SQLException {
        assertThat(admin("end-withdrawal " + withdraw(1003, "waiting") + " --failed")
                        .both())
                .doesNotContain("Warning");
    }

    @Test
    void shouldWarnWhilePaymentsAreHeld() throws SQLException {
        final long id = withdraw(1004, "accepted");
        try (Connection connection = ledger.getConnection()) {
            RecoveryPause.beginUnrepaired(connection);
            try {
                admin("resume all");
                assertThat(admin("withdrawals 1004").both())
                        .contains("do not pay withdrawal " + id + ": the asset is paused", "do not pay these assets");
                assertThat(admin("end-withdrawal " + id + " --completed wire-3").out())
                        .contains("Warning: it was not payable: the asset is paused");
            } finally {
                Treasury.releasePauses(connection);
            }
        }
    }

    @Test
    void shouldRefundWhatWasPayableOnlyOnAStatementThatItIsUnpaid() throws SQLException {
        final long id = withdraw(1007, "accepted");
        admin("withdrawals 1007");

        assertThat(refusal("end-withdrawal " + id + " --failed")).contains("is stopped", "may have been paid");
        assertThat(admin("withdrawals 1007").both())
                .contains("do not pay withdrawal " + id + ": it has been cancelled or refused");
        assertThat(admin("checks").out()).containsPattern("withdrawal +" + id + " +unpayable");
        assertThat(admin("end-withdrawal " + id + " --failed --unpaid").out()).contains("has failed");
    }

    @Test
    void shouldTakeEveryOpenWithdrawalForPossiblyPaidAfterARecovery() throws SQLException {
        final long id = withdraw(1008, "waiting");
        change("UPDATE withdrawal_payers SET claims_of = 'the database before a restore'");
        await().until(() -> number("SELECT count(*) FROM withdrawal_claims WHERE withdrawal_id = " + id) == 1);

        admin("checks withdrawal " + id + " --refuse");

        assertThat(refusal("end-withdrawal " + id + " --failed")).contains("may have been paid");
        assertThat(admin("end-withdrawal " + id + " --completed wire-8").out()).contains("is completed");
    }

    @Test
    void shouldLeaveAWithdrawalToTheAdapterUnlessItsVaultHasLostTheFile() throws SQLException {
        final long id = withdraw(1003, "waiting");
        change("INSERT INTO network_payouts VALUES (?, 'ethereum', '{0x01}')", id);
        change("UPDATE withdrawal_payers SET adapter_assets = '{USD}'");
        try {
            admin("checks withdrawal " + id + " --accept");
            assertThat(admin("withdrawals 1003").both()).contains(id + ": the ledger adapter pays it");
            assertThat(refusal("end-withdrawal " + id + " --failed --unpaid")).contains("has signed its payment");
            assertThat(refusal("end-withdrawal " + id + " --completed wire-9")).contains("completes it by itself");

            change("INSERT INTO vault_record VALUES (true, 'new', 0, '{}', ARRAY[?])", id);
            assertThat(admin("end-withdrawal " + id + " --failed --unpaid").out())
                    .contains("has failed");
        } finally {
            change("UPDATE withdrawal_payers SET adapter_assets = '{}'");
        }
    }

    @Test
    void shouldUseAReferenceTwiceOnlyIfItIsSaidToBeShared() throws SQLException {
        final long first = withdraw(1006, "accepted");
        final long second = withdraw(1006, "accepted");
        admin("end-withdrawal " + first + " --completed SEPA-77");

        assertThat(refusal("end-withdrawal " + second + " --completed sepa77"))
                .contains("withdrawal " + first + " is already marked as paid");
        assertThat(admin("end-withdrawal " + second + " --completed SEPA-77 --shared-reference")
                        .out())
                .contains("is completed");
    }

    @Test
    void shouldNeitherOfferNorEndAnythingWithoutPostgres() throws SQLException {
        final long id = withdraw(1005, "accepted");
        final Map<String, String> settings = new HashMap<>(environment);
        settings.put("POSTGRES_DB", "missing");

        assertThat(admin("withdrawals 1005", settings, 0).both())
                .contains("do not pay withdrawal " + id + ": checks and pauses are unknown");
        assertThat(admin("end-withdrawal " + id + " --completed wire-4", settings, 1)
                        .both())
                .contains("it is unknown who pays withdrawal " + id);
    }

    @Test
    void shouldNotTrustAnAcceptedCheckWhileTheLedgerIsBehind() throws SQLException {
        final long id = withdraw(1006, "accepted");

        assertThat(obstacles(id, 1)).isEmpty();
        assertThat(obstacles(id, Long.MAX_VALUE)).containsExactly(PaymentObstacle.LEDGER_BEHIND);
    }

    @Test
    void shouldNotPayWhatTheLedgerLacks() {
        assertThat(obstacles(777, 1)).containsExactly(PaymentObstacle.NOT_OPEN_IN_LEDGER);
    }

    @Test
    void shouldWarnOfInstructionsForAnAssetWithEightDecimals() {
        admin("create-asset 90 JPY");
        admin("create-asset 91 POINTS");

        assertThat(admin("deposit-instructions JPY --text Bank").out())
                .contains("Warning: JPY has 8 decimals", "'exchange admin set-asset JPY --decimals 0'");
        assertThat(admin("deposit-instructions POINTS --text Shop").out())
                .contains("'exchange admin set-asset POINTS --decimals NUMBER'");
        assertThat(admin("deposit-instructions POINTS").both()).endsWith("Shop\n");
        assertThat(admin("deposit-instructions POINTS --remove").both()).doesNotContain("Warning");

        admin("set-asset JPY --decimals 0");
        assertThat(admin("deposit-instructions JPY --text Other").both()).doesNotContain("Warning");
    }

    private static Set<PaymentObstacle> obstacles(final long id, final long sequence) {
        final WithdrawalView terms =
                new WithdrawalView(id, 1006, USD, 1, 0, "DE03", WithdrawalState.HELD, "", "", 0, 0, 1, "", "");
        return new Payability(() -> ledger)
                .standing(new ClusterWithdrawal(terms, "USD", sequence))
                .obstacles();
    }

    /** Requests a withdrawal, decides its check, and returns its id. */
    private static long withdraw(final long account, final String check) throws SQLException {
        final ExchangeTestCluster cluster = exchange.cluster();
        try (TestSession gateway = cluster.connect(cluster.gatewayKey());
                Connection connection = ledger.getConnection()) {
            final TestCommands.Command request = TestCommands.requestWithdrawal(account, USD, 10_000_000_000L, "DE03");
            OneTimeCommand.awaitLedger(
                    connection, ExchangeTestCluster.accept(gateway, request).lastSequence());
            final long id = Sql.number(connection, "SELECT max(withdrawal_id) FROM withdrawals");
            change(
                    "INSERT INTO withdrawal_checks VALUES (?, ?, '', 'checks')"
                            + " ON CONFLICT (withdrawal_id) DO UPDATE SET state = excluded.state",
                    id,
                    check);
            return id;
        }
    }

    private static long number(final String query) throws SQLException {
        try (Connection connection = ledger.getConnection()) {
            return Sql.number(connection, query);
        }
    }

    private static void change(final String statement, final Object... values) throws SQLException {
        try (Connection connection = ledger.getConnection()) {
            Sql.change(connection, statement, values);
        }
    }

    /** A command's standard output, and both of its streams as a terminal shows them. */
    private record Output(String out, String both) {}

    private static Output admin(final String line) {
        return admin(line, environment, 0);
    }

    private static String refusal(final String line) {
        return admin(line, environment, 1).both();
    }

    private static Output admin(final String line, final Map<String, String> settings, final int expected) {
        final String[] arguments = ("admin " + line).split(" ");
        final StringWriter out = new StringWriter();
        final StringWriter both = new StringWriter();
        final int exitCode = OperatorCommandLine.of(settings, arguments)
                .setOut(new PrintWriter(new StringWriter() {
                    @Override
                    public void write(final String text, final int offset, final int length) {
                        write(text.substring(offset, offset + length));
                    }

                    @Override
                    public void write(final String text) {
                        out.write(text);
                        both.write(text);
                    }
                }))
                .setErr(new PrintWriter(both))
                .execute(arguments);
        assertThat(exitCode).as(both.toString()).isEqualTo(expected);
        return new Output(out.toString(), both.toString());
    }
}
