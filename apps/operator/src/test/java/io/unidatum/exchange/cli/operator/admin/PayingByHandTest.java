package io.unidatum.exchange.cli.operator.admin;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.client.view.WithdrawalView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.ledger.held.PaymentHolds;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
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
                .ledger(database::configureLedger)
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
        final long refused = withdraw(1001, "refused");
        final long unchecked = withdraw(1001, null);
        final long held = withdraw(1001, "accepted");
        final long payable = withdraw(1001, "accepted");
        final long alsoWaiting = withdraw(1001, "waiting");
        change("INSERT INTO held_items (kind, item, reason, detail) VALUES ('withdrawal', ?, '', '')", "" + held);

        final Output list = admin("withdrawals 1001");

        assertThat(list.both().lines().map(line -> line.replaceAll("(?<=\\d) +1001 .*| +ACCOUNT .*| \\d+\\)", "")))
                .containsExactly(
                        "WITHDRAWAL",
                        "" + payable,
                        "Warning: do not pay withdrawal " + unchecked + ": the check has not been made yet",
                        "" + unchecked,
                        "Warning: do not pay withdrawals " + waiting + ", " + alsoWaiting + ": the check is waiting",
                        "" + waiting,
                        "" + alsoWaiting,
                        "Warning: do not pay withdrawal " + refused + ": the check was refused",
                        "" + refused,
                        "Warning: do not pay withdrawal " + held + ": the payment is a held item",
                        "" + held,
                        "(sequence");
        assertThat(list.out().lines().skip(1).limit(6))
                .as("the rows that scripts read")
                .allMatch(row -> row.matches("\\d+ +1001 +USD +100 +0 \\S+Z +DE03"));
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
            PaymentHolds.holdUntilRepaired(connection, 1);
            try {
                assertThat(admin("withdrawals 1004").both())
                        .contains("do not pay withdrawal " + id + ": the asset is paused", "do not pay these assets");
                assertThat(admin("end-withdrawal " + id + " --completed wire-3").out())
                        .contains("Warning: it was not payable: the asset is paused");
            } finally {
                PaymentHolds.end(connection, 1, "ana");
            }
        }
    }

    @Test
    void shouldStillWorkButCallNothingPayableWithoutPostgres() throws SQLException {
        final long id = withdraw(1005, "accepted");
        final Map<String, String> settings = new HashMap<>(environment);
        settings.put("POSTGRES_DB", "missing");

        assertThat(admin("withdrawals 1005", settings).both())
                .contains("do not pay withdrawal " + id + ": checks and pauses are unknown");
        assertThat(admin("end-withdrawal " + id + " --completed wire-4", settings)
                        .out())
                .contains("is completed", "Warning: it was not payable: checks and pauses are unknown");
    }

    @Test
    void shouldNotTrustAnAcceptedCheckWhileTheLedgerIsBehind() throws SQLException {
        final long id = withdraw(1006, "accepted");

        assertThat(obstacles(id, AccountStatus.ACTIVE, 1)).isEmpty();
        assertThat(obstacles(id, AccountStatus.ACTIVE, Long.MAX_VALUE)).containsExactly(PaymentObstacle.LEDGER_BEHIND);
    }

    @Test
    void shouldNotPayForAClosedAccountOrWhatTheLedgerLacks() {
        assertThat(obstacles(777, AccountStatus.CLOSED, 1))
                .containsExactly(PaymentObstacle.ACCOUNT_CLOSED, PaymentObstacle.NOT_OPEN_IN_LEDGER);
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

    private static Set<PaymentObstacle> obstacles(final long id, final AccountStatus status, final long sequence) {
        final WithdrawalView terms =
                new WithdrawalView(id, 1006, USD, 1, 0, "DE03", WithdrawalState.HELD, "", "", 0, 0, 1, "", "");
        return new Payability(() -> ledger)
                .obstacles(List.of(new ClusterWithdrawal(terms, "USD", status, sequence)))
                .get(id);
    }

    /** Requests a withdrawal, records its check unless that is null, and returns its id. */
    private static long withdraw(final long account, final String check) throws SQLException {
        final ExchangeTestCluster cluster = exchange.cluster();
        try (TestSession gateway = cluster.connect(cluster.gatewayKey());
                Connection connection = ledger.getConnection()) {
            final TestCommands.Command request = TestCommands.requestWithdrawal(account, USD, 10_000_000_000L, "DE03");
            new LedgerPayments(connection)
                    .await(ExchangeTestCluster.accept(gateway, request).lastSequence());
            final long id = Sql.number(connection, "SELECT max(withdrawal_id) FROM withdrawals");
            if (check != null) {
                change("INSERT INTO withdrawal_checks VALUES (?, ?, '', 'checks')", id, check);
            }
            return id;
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
        return admin(line, environment);
    }

    /** Runs a command that must succeed. */
    private static Output admin(final String line, final Map<String, String> settings) {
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
        assertThat(exitCode).as(both.toString()).isZero();
        return new Output(out.toString(), both.toString());
    }
}
