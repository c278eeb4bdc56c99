package io.unidatum.exchange.cli.operator.admin;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.USD;
import static io.unidatum.exchange.protocol.Decimal8.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.fixtures.exchange.ExchangeBuilder;
import io.unidatum.exchange.fixtures.exchange.InProcessExchange;
import io.unidatum.exchange.fixtures.exchange.TestDatabase;
import io.unidatum.exchange.fixtures.postgres.TestPostgres;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code collect-fees}, {@code revenue} and {@code report} against a real node and ledger. */
@Slow
class RevenueCommandsTest {
    private static final TestPostgres POSTGRES = TestPostgres.shared();

    private static TestDatabase database;
    private static InProcessExchange exchange;
    private static Map<String, String> environment;

    @BeforeAll
    static void start(@TempDir final Path folder) throws IOException {
        database = new TestDatabase(POSTGRES);
        exchange = new ExchangeBuilder()
                .fundedAccounts(2)
                .ledgerWithChecks(database::configureLedger)
                .launch();
        environment = OperatorEnvironment.of(exchange, database, folder);
        exchange.commit(TestCommands.createAccount(1200), TestCommands.withdrawalRules(USD, 5 * ONE, ONE));
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @Test
    void shouldCollectExactlyTheReportedRevenueAndEachIdOnce() throws SQLException {
        trade();
        send(TestCommands.requestWithdrawal(1001, USD, 100 * ONE, "DE03"));
        assertThat(admin("end-withdrawal 1 --completed wire-1 --network-fee 1.5"))
                .contains("is completed");

        assertThat(admin("collect-fees trading usd 1 1200 --id 2026-11"))
                .contains("account 1200 has never received fees", "--new-account");
        assertThat(admin("collect-fees trading usd 1 1200 --id 2026-11 --new-account"))
                .startsWith("Moved 1 USD of trading fees to account 1200, with the id 2026-11 (sequence ");
        awaitLedger();
        query("INSERT INTO desk.names VALUES (1002, 'Ann Lee', '') RETURNING name");
        assertThat(admin("collect-fees trading USD 1 1002 --id 2026-12"))
                .contains("account 1002 has never received fees. It belongs to Ann Lee");
        assertThat(admin("collect-fees trading USD 1 1200 --id 2026-11")).contains("before; nothing has moved");
        assertThat(admin("collect-fees trading USD 2.01 1200 --id 2026-12")).contains("only 2 USD of trading fees");
        assertThat(admin("collect-fees trading USD all 1200 --id 2026-12")).startsWith("Moved 2 USD");
        assertThat(admin("collect-fees trading USD all 1200 --id 2026-12"))
                .startsWith("There are no trading fees in USD left to collect. Nothing is changed");
        assertThat(admin("collect-fees withdrawal USD ALL 1200 --id 2026-12")).startsWith("Moved 3.5 USD");

        // The cluster forgets the ids, so only the ledger can tell that one was used.
        trade();
        exchange.commit(TestCommands.setCapacity(Capacity.NONE.with(Resource.DEPOSIT_IDS, 1)));
        awaitLedger();
        assertThat(admin("collect-fees trading USD 1 1200 --id 2027-01")).startsWith("Moved 1 USD");
        awaitLedger();
        assertThat(admin("collect-fees trading USD all 1200 --id 2026-11"))
                .startsWith("The trading fees in USD were collected with the id 2026-11 before. Nothing is changed");
        assertThat(admin("collect-fees trading USD all 1200 --id 2027-02")).startsWith("Moved 2 USD");

        // Trading goes on with an empty fee account, and the collected money is like any other.
        send(TestCommands.requestWithdrawal(1200, USD, 4 * ONE, "DE04"));
        awaitLedger();
        assertThat(query("SELECT available + held FROM balances WHERE account_id = 1200"))
                .containsExactly("950000000");
        assertThat(query("TABLE balance_differences")).isEmpty();
        assertThat(admin("revenue --by market --csv")).startsWith("day,market,").contains(",\"DEC/USD\",");
        assertThat(query("SELECT trim_scale(sum(revenue)) FROM revenue_by_asset"))
                .containsExactly("9.5");
        assertThat(admin("revenue")).contains("Revenue by asset from ", "NETWORK_FEES", " USD ");
        assertThat(admin("report fees --from 2020-01-01 --output -"))
                .contains("\n1001,,USD,2000,2,0,5,7\r\n1002,Ann Lee,USD,2000,4,0,0,4\r\n");
        assertThat(admin("report balances --output -")).contains("\n1200,1200,,,USD,9.5\r\n");
    }

    @Test
    void shouldTellAClosedRecipientFromABlockedOne() {
        admin("create-account 1201");
        admin("set-account 1201 --status blocked");
        assertThat(admin("collect-fees trading USD 1 1201 --id y")).contains("account 1201 is blocked");

        admin("set-account 1201 --status active");
        assertThat(admin("close-account 1201")).startsWith("Account 1201 is closed");
        assertThat(admin("collect-fees trading USD 1 1201 --id y")).contains("account 1201 is closed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            collect-fees trading BTC all 1200 --id x             | There are no trading fees in BTC
            collect-fees trading USD 0 1200 --id x               | must be above 0
            collect-fees trading USD 1,5 1200 --id x             | 1,5 is not a number
            collect-fees trading USD 1 2 --id x                  | there is no account 2 that can trade
            collect-fees trading USD 1 1299 --id x               | there is no account 1299
            collect-fees trading USD 1 1200 --id=                | the id is empty
            revenue --from 2026-12-02 --through 2026-12-01       | is after the last day
            revenue --through 31.12.2026                         | write year, month and day""")
    void shouldNameWhatIsWrong(final String command, final String error) {
        assertThat(admin(command)).contains(error);
    }

    /** Trades 1,000 USD, which earns 3 USD. */
    private static void trade() {
        send(TestCommands.limitOrder(1001, DEC_USD, Side.SELL, 100 * ONE, 10 * ONE));
        send(TestCommands.limitOrder(1002, DEC_USD, Side.BUY, 100 * ONE, 10 * ONE));
    }

    private static void send(final TestCommands.Command command) {
        try (TestSession gateway = exchange.cluster().connect(exchange.cluster().gatewayKey())) {
            ExchangeTestCluster.accept(gateway, command);
        }
    }

    private static void awaitLedger() {
        final long sequence = exchange.commit(TestCommands.recordStateHash());
        await().until(() -> !query("SELECT FROM journal_position WHERE sequence >= " + sequence)
                .isEmpty());
    }

    private static List<String> query(final String sql) throws SQLException {
        return POSTGRES.query(database.name(), sql);
    }

    private static String admin(final String command) {
        final String[] arguments = ("admin " + command).split(" ");
        final StringWriter out = new StringWriter();
        OperatorCommandLine.of(environment, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(arguments);
        return out.toString();
    }
}
