package io.unidatum.exchange.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.accounts.OneTimeCodes;
import io.unidatum.exchange.cli.monitor.MonitoredProcess;
import io.unidatum.exchange.cli.settings.SettingSource;
import io.unidatum.exchange.gateway.Browser;
import io.unidatum.exchange.gateway.SharedPostgres;
import io.unidatum.exchange.gateway.settings.TlsFiles;
import io.unidatum.exchange.node.ExchangeTestCluster;
import io.unidatum.exchange.node.TestCommands;
import io.unidatum.exchange.node.TestSession;
import io.unidatum.exchange.sbe.common.Side;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Operators run a real exchange in a real browser. */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeskPageTest {
    private static final long ONE = 100_000_000L;
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    static Path folder;

    private static Browser browser;
    private static String database;
    private static ExchangeTestCluster cluster;
    private static OperatorConsole desk;

    @BeforeAll
    static void start() {
        browser = Browser.launch();
        database = SharedPostgres.get().createDatabase();
        Flyway.configure()
                .dataSource(SharedPostgres.get().url(database), SharedPostgres.USER, "")
                .schemas("people")
                .locations("classpath:db/people")
                .load()
                .migrate();
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(2);
        try (TestSession operator = cluster.connect(cluster.operatorKey());
                TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            ExchangeTestCluster.accept(operator, TestCommands.withdrawalRules(ExchangeTestCluster.USD, ONE, ONE));
            ExchangeTestCluster.accept(
                    gateway,
                    TestCommands.requestWithdrawal(
                            ACCOUNT + 1, ExchangeTestCluster.USD, 50 * ONE, "DE02120300000000202051"));
            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(ACCOUNT, 1, Side.SELL, 100 * ONE, ONE));
        }
        final int basePort =
                Integer.parseInt(cluster.members().get(0).archiveControl().split(":")[1]);
        final SettingSource settings = SettingSource.load(Map.of(
                "CLUSTER_HOSTS",
                "127.0.0.1",
                "CLUSTER_BASE_PORT",
                Integer.toString(basePort),
                "POSTGRES_PORT",
                Integer.toString(SharedPostgres.get().port()),
                "POSTGRES_DB",
                database,
                "POSTGRES_USER",
                SharedPostgres.USER,
                "POSTGRES_PASSWORD",
                "postgres",
                "DATA_DIR",
                folder.toString()));
        desk = new OperatorConsole(
                folder,
                new OperatorConsole.Address("127.0.0.1", 0, TlsFiles.NONE),
                new OperatorConsole.Exchange(
                        settings,
                        cluster.operatorKey(),
                        cluster.members(),
                        "127.0.0.1",
                        MonitoredProcess.nodes(cluster.members()),
                        null),
                new OperatorConsole.Rules(Map.of("USD", 100 * ONE), false));
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
            desk.close();
            cluster.close();
        }
    }

    @AfterEach
    void shouldHaveNothingToComplainOf() {
        // Being refused something is no fault of the page.
        assertThat(browser.errors()).allMatch(error -> error.contains("the server responded with a status of 40"));
    }

    @Test
    @Order(1)
    void shouldLetTheInvitedInAndAskForPasswordAndCodeAfterwards() {
        final String token = invite("ana", Role.OWNER, Role.MARKETS, Role.TREASURY, Role.SUPPORT);
        browser.size(1300, 900).open(url("#invitation=" + token));
        browser.awaitText("#view", "You are ana");
        final byte[] secret = Invitation.secretOf(token, cluster.operatorKey());
        assertThat(browser.text("#secret")).isEqualTo(OneTimeCodes.base32(secret));
        assertThat(browser.findings()).isEmpty();
        browser.type("#password", PASSWORD);
        browser.type("#code", OneTimeCodes.codeAt(secret, Instant.now()));
        browser.click(".submit");
        browser.awaitText("#view", "node-0 leads");
        browser.awaitText("#view", "Alerts");

        browser.click("#log-out");
        browser.type("#name", "ana");
        browser.type("#password", PASSWORD + "?");
        browser.type("#code", "123456");
        browser.click(".submit");
        browser.awaitText("#view", "code is wrong");
        browser.type("#password", PASSWORD);
        browser.type("#code", OneTimeCodes.codeAt(secret, Instant.now().plusSeconds(30)));
        browser.click(".submit");
        browser.awaitText("#who", "ana");
        browser.open(url("#invitation=" + token));
        browser.awaitText("#notices", "has been used or has expired");
    }

    @Test
    @Order(2)
    void shouldHaltAMarketAndOpenItByAnAuctionFromTheKeyboard() {
        browser.open(url("#markets"));
        browser.awaitText("#view", "DEC/USD open");
        browser.run("document.querySelector('#halt-DECUSD').focus()");
        browser.press(Keys.ENTER);
        browser.awaitText("dialog", "Halts trading");
        browser.press("news, über Nacht", Keys.ENTER);
        browser.awaitText("#command", "exchange admin halt '--reason=ana: news, uber Nacht' -- DEC/USD");
        browser.awaitText("dialog", "DEC/USD is halted");
        browser.press(Keys.ENTER);
        browser.awaitText("#result", "DEC/USD is halted (sequence ");
        browser.press(Keys.ENTER);
        browser.awaitText("#view", "DEC/USD halted");

        carryOut("#status-DECUSD-auction-5m", "opening");
        browser.awaitText("#view", "DEC/USD auction");
        carryOut("#resume-DECUSD", "done");
        browser.awaitText("#view", "DEC/USD open");
    }

    @Test
    @Order(3)
    void shouldBlockAnAccountWithItsOrders() {
        browser.click("#to-accounts");
        carryOut("#kill-switch-" + ACCOUNT, "runaway quoting");
        browser.awaitText("#view", ACCOUNT + " blocked 0 0");
        carryOut("#set-account-" + ACCOUNT + "-active", "cleared by phone");
        browser.awaitText("#view", ACCOUNT + " active 0 0");
    }

    @Test
    @Order(4)
    void shouldMoveMoneyAboveASumByTwoPersons() {
        browser.type("#find", Long.toString(ACCOUNT));
        browser.press(Keys.ENTER);
        browser.awaitText("#account", "USD 1,000,000");
        browser.click("#adjust-" + ACCOUNT + "-USD");
        browser.type("#fieldamount", "a lot");
        browser.type("#reason", "booked twice");
        browser.click("dialog .submit");
        browser.awaitText("dialog [role=alert]", "lot is not a number with at most 8 decimals");
        browser.type("#fieldamount", "-500");
        browser.click("dialog .submit");
        browser.awaitText("dialog", "adjusted by -500 USD");
        browser.awaitText("dialog", "one person may move 100 USD a day");
        browser.click("dialog .submit");
        browser.awaitText("#result", "waiting for a second person");
        browser.click("#close");
        browser.click("#to-money");
        browser.click("#approve-1");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "Another person must approve");

        browser.click("#log-out");
        enter("ben", Role.TREASURY);
        browser.click("#to-money");
        browser.click("#approve-1");
        browser.awaitText("dialog", "Requested by ana: booked twice");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "is adjusted by -500 USD (sequence ");
        browser.click("#to-accounts");
        browser.awaitText("#account", "USD 999,500");
        assertThat(browser.run("return document.querySelector('#kill-switch-" + ACCOUNT + "')"))
                .as("not with this role")
                .isNull();
    }

    @Test
    @Order(5)
    void shouldEndAWithdrawalThatWasPaid() {
        browser.click("#to-money");
        browser.awaitText("#view", "50 USD");
        browser.click("#end-withdrawal-1");
        assertThat(browser.run("return document.querySelector('#field--completed').required"))
                .isEqualTo(true);
        assertThat(browser.run("return document.querySelector('#field--failed')"))
                .isNull();
        browser.type("#field--completed", "wire-1");
        browser.type("#reason", "paid");
        browser.click("dialog .submit");
        browser.awaitText("dialog", "of 50 USD of account " + (ACCOUNT + 1) + " is completed");
        browser.click("dialog .submit");
        browser.click("#close");
        browser.awaitText("[aria-label='Open withdrawals']", "None.");
    }

    @Test
    @Order(6)
    void shouldShowWhoseWithdrawalItIsWhileSomebodyTypes() {
        browser.click("#to-accounts");
        browser.type("#find", "1");
        browser.press(Keys.ENTER);
        browser.click("#show-" + (ACCOUNT + 1));
        browser.awaitText("#account", "Account " + (ACCOUNT + 1));
        assertThat(browser.run("return document.querySelector('#find').value")).isEqualTo("" + (ACCOUNT + 1));
        browser.type("#find", "1");
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(ACCOUNT + 1, 1, Side.SELL, 100 * ONE, ONE));
        }
        browser.awaitText("#account", "DEC/USD sell limit 100 1 1");
        assertThat(browser.run("return document.querySelector('#find').value")).isEqualTo("1");
    }

    @Test
    @Order(7)
    void shouldRememberWhoDidWhatAndWhy() {
        browser.click("#to-audit");
        browser.awaitText("#view", "ana, approved by ben");
        browser.awaitText("#view", "news, über Nacht");
        browser.awaitText("#view", "runaway quoting");
        try (AuditLog log = new AuditLog(folder.resolve("audit.jsonl"), Instant::now)) {
            assertThat(log.newest())
                    .anyMatch(entry -> entry.reason().equals("booked twice")
                            && entry.second().equals("ben")
                            && entry.amount() == 500 * ONE
                            && entry.done());
        }
    }

    @Test
    @Order(8)
    void shouldBeAccessibleInEveryView() {
        for (final String view :
                new String[] {"overview", "markets", "accounts", "customers", "money", "actions", "audit", "people"}) {
            // Read before, since a click has the buttons drawn anew.
            final String name = browser.text("#to-" + view);
            browser.click("#to-" + view);
            browser.awaitText("[aria-current=page]", name);
            browser.awaitText("#view h2", "");
            assertThat(browser.findings()).as(view).isEmpty();
        }
        browser.size(390, 800);
        assertThat(browser.run("return document.documentElement.scrollWidth")).isEqualTo(390L);
    }

    @Test
    @Order(9)
    void shouldLetAnOwnerInviteWithAnotherOne() {
        browser.size(1300, 900).click("#log-out");
        enter("eva", Role.OWNER);
        browser.click("#to-people");
        browser.click("#invite");
        browser.type("#fieldname", "Cy");
        browser.type("#fieldroles", "support, Markets");
        browser.type("#reason", "joins on Monday");
        browser.click("dialog .submit");
        browser.awaitText("dialog [role=alert]", "is not a name");
        browser.type("#fieldname", "cy");
        browser.click("dialog .submit");
        browser.awaitText("dialog", "cy can log in as support, markets");
        browser.click("dialog .submit");
        browser.awaitText("#result", "Request 2 is waiting for a second person");
        browser.click("#close");

        browser.click("#log-out");
        enter("dora", Role.OWNER);
        browser.click("#to-money");
        browser.click("#approve-2");
        browser.click("dialog .submit");
        browser.awaitText("#result", url("#invitation="));
        final String link = browser.text("#result").lines().skip(1).findFirst().orElseThrow();
        browser.press(Keys.ESCAPE);
        browser.click("#log-out");
        browser.open(link);
        browser.awaitText("#view", "You are cy");
    }

    @Test
    @Order(10)
    void shouldDecideOnCustomersAndWithdrawals() throws SQLException {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (final long amount : new long[] {59, 39, 500}) {
                ExchangeTestCluster.accept(
                        gateway,
                        TestCommands.requestWithdrawal(ACCOUNT + 1, ExchangeTestCluster.USD, amount * ONE, "DE02"));
            }
        }
        // As the ledger adapter and the accounts service have them when the operator's program gives no answer.
        execute("INSERT INTO assets VALUES (" + ExchangeTestCluster.USD + ", 'USD', 1, now())");
        execute("INSERT INTO withdrawals (withdrawal_id, account_id, asset_id, amount, fee, address, request_id, actor,"
                + " requested_sequence, requested_at) SELECT id, 1002, " + ExchangeTestCluster.USD + ", 1, 1, 'DE02',"
                + " gen_random_uuid(), 1, 1, now() FROM generate_series(2, 4) id");
        execute("INSERT INTO withdrawal_checks SELECT withdrawal_id, 'waiting', '', 'checks' FROM withdrawals");
        execute("INSERT INTO people.person (email, email_key) SELECT e, e FROM unnest(ARRAY['hal@example.com',"
                + " 'ida@example.com']) e");
        execute("INSERT INTO people.customer_check SELECT person_id, 'waiting', '', 'checks' FROM people.person");

        enter("gil", Role.TREASURY);
        browser.click("#to-customers");
        browser.awaitText("#view", "customer ida@example.com waiting");
        assertThat(browser.findings()).isEmpty();
        browser.type("#find", "hal@");
        browser.press(Keys.ENTER);
        browser.awaitText("#view", "hal@example.com – ");
        decide("#checks-customer-halexamplecom-accept", "The customer hal@example.com is accepted");
        decide("#checks-customer-idaexamplecom-refuse", "The customer ida@example.com is refused");

        // What an operator has accepted and pays by hand counts once.
        decide("#checks-withdrawal-2-accept", "The withdrawal 2 is accepted");
        browser.click("#to-money");
        browser.click("#end-withdrawal-2");
        browser.type("#field--completed", "wire-2");
        confirm("paid", "of 59 USD of account " + (ACCOUNT + 1) + " is completed");
        browser.click("#to-customers");
        decide("#checks-withdrawal-3-accept", "The withdrawal 3 is accepted");
        decide("#checks-withdrawal-4-accept", "waiting for a second person");

        browser.click("#log-out");
        enter("kim", Role.TREASURY);
        browser.click("#to-money");
        browser.click("#approve-3");
        browser.awaitText("dialog", "Requested by gil: checked");
        browser.click("dialog .submit");
        browser.awaitText("#notices", "The withdrawal 4 is accepted");
        browser.click("#to-customers");
        browser.awaitText("#view", "withdrawal 4 accepted gil");
        browser.click("#to-audit");
        browser.awaitText("#view", "gil looked for customers: hal@");

        browser.click("#log-out");
        enter("lou", Role.VIEWER);
        assertThat(browser.run("return document.querySelector('#to-customers')"))
                .isNull();
        browser.open(url("#customers"));
        browser.awaitText("#notices", "This needs the role support or treasury");
    }

    private static void decide(final String button, final String result) {
        browser.click(button);
        confirm("checked", result);
    }

    private static void confirm(final String reason, final String result) {
        browser.type("#reason", reason);
        browser.click("dialog .submit");
        browser.awaitText("#command", "exchange admin ");
        browser.click("dialog .submit");
        browser.awaitText("#result", result);
        browser.click("#close");
    }

    private static void execute(final String statement) throws SQLException {
        try (Connection connection =
                DriverManager.getConnection(SharedPostgres.get().url(database), SharedPostgres.USER, "")) {
            connection.createStatement().execute(statement);
        }
    }

    private static void carryOut(final String button, final String reason) {
        browser.click(button);
        confirm(reason, "sequence");
    }

    private static void enter(final String name, final Role... roles) {
        final String token = invite(name, roles);
        browser.open(url("#invitation=" + token));
        browser.awaitText("#view", "You are " + name);
        browser.type("#password", PASSWORD);
        browser.type("#code", OneTimeCodes.codeAt(Invitation.secretOf(token, cluster.operatorKey()), Instant.now()));
        browser.click(".submit");
        browser.awaitText("#who", name);
    }

    private static String invite(final String name, final Role... roles) {
        final Set<Role> all = java.util.EnumSet.of(Role.VIEWER, roles);
        return new Invitation(name, all, System.currentTimeMillis()).sign(cluster.operatorKey());
    }

    private static String url(final String path) {
        return "http://127.0.0.1:" + desk.port() + "/" + path;
    }
}
