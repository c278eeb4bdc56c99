package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs {@code exchange admin} commands against a real node. */
@Timeout(180)
class AdminCommandTest {
    private static final long ONE = 100_000_000L;
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;

    @TempDir
    static Path folder;

    private static ExchangeTestCluster cluster;

    @BeforeAll
    static void launch() throws IOException {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(2);
        cluster.operatorKey().save(folder.resolve("operator.key"));
        assertThat(admin(0, "encoding-version", Integer.toString(EncodingVersions.LAST)))
                .startsWith("Encoding version " + EncodingVersions.LAST + " is switched on");
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void shouldNotCreditATransactionWhileTheLedgerCannotBeSearched() {
        assertThat(admin(1, "deposit", Long.toString(ACCOUNT), "BTC", "1", "--id", "ab".repeat(32)))
                .contains("PostgreSQL")
                .doesNotContain("is credited");
    }

    @Test
    void shouldLeadAMarketThroughItsStates() {
        assertThat(admin(0, "status", "DEC/USD", "post-only")).startsWith("DEC/USD is post-only (sequence ");
        assertThat(admin(0, "status", "DEC-USD", "auction", "--for", "1h", "--reason", "opening"))
                .startsWith("DEC/USD is in an auction for 1h");
        assertThat(admin(0, "show", "instruments")).containsPattern("1 +DEC/USD +auction .*T.*Z");
        assertThat(admin(0, "halt", "all", "--for", "30m")).startsWith("Every instrument is halted for 30m");
        assertThat(admin(0, "resume", "all")).startsWith("Every instrument is open");
        assertThat(admin(1, "status", "DEC/USD", "open", "--for", "1s")).contains("INVALID_DURATION");
        assertThat(admin(1, "status", "DEC/USD", "closed")).contains("closed is not a status");
    }

    @Test
    @Slow
    void shouldChangeOnlyTheRulesThatAreGiven() {
        assertThat(admin(0, "instrument-rules", "BTC/USD", "--collar", "5%", "--halt", "5m"))
                .startsWith("BTC/USD has new rules: collar 5 % (50,000 ppm), halt by the collar for 5m");
        assertThat(admin(0, "instrument-rules", "BTC/USD", "--auction", "1m", "--max-quantity", "12"))
                .startsWith("BTC/USD has new rules");
        assertThat(admin(0, "show", "instruments")).containsPattern("BTC/USD +open .* 12 +50000 +50000 +5m +1m");
        assertThat(admin(1, "instrument-rules", "BTC/USD", "--collar", "1000000"))
                .contains("INVALID_LIMIT");
        assertThat(admin(1, "instrument-rules", "BTC/USD", "--halt", "2d")).contains("INVALID_DURATION");
    }

    @Test
    @Slow
    void shouldBoundAndStopAccounts() {
        final String account = Long.toString(ACCOUNT);
        assertThat(admin(0, "account-limits", account, "--max-position", "5", "--instrument", "DEC/USD"))
                .startsWith("The limits of account " + account + " in DEC/USD are set")
                .contains("largest order value unlimited, largest position 5 DEC");
        assertThat(admin(0, "account-limits", account, "--max-order-notional", "1000.5"))
                .startsWith("The limits of account " + account + " are set");
        assertThat(admin(0, "show", "limits", account))
                .containsPattern(account + " +any other +- +1000.5 +-")
                .containsPattern(account + " +DEC/USD +- +- +5");
        assertThat(admin(0, "account-limits", account, "--instrument", "DEC/USD", "--remove"))
                .startsWith("The limits of account " + account);
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 0; i < 3; i++) {
                ExchangeTestCluster.accept(
                        gateway,
                        TestCommands.limitOrder(ACCOUNT, 3, i == 0 ? Side.BUY : Side.SELL, (90 + 10 * i) * ONE, ONE));
            }
        }
        assertThat(admin(0, "mass-cancel", account, "--instrument", "DEC/USD")).startsWith("0 orders are cancelled");
        assertThat(admin(0, "mass-cancel", "all", "--instrument", "ETH/USD", "--side", "buy"))
                .startsWith("1 orders are cancelled")
                .contains("the buy orders of all accounts in ETH/USD");
        assertThat(admin(0, "set-account", account, "--status", "blocked", "--max-open-orders", "100"))
                .startsWith("Account " + account + " is changed: blocked, fee tier 0, at most 100 open orders")
                .contains("2 orders are cancelled");
        assertThat(admin(0, "set-account", account, "--status", "active")).doesNotContain("cancelled");
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(ACCOUNT, 3, Side.BUY, 90 * ONE, ONE));
        }
        assertThat(admin(0, "kill-switch", account, "--reason", "gone mad"))
                .startsWith("Account " + account + " is blocked and 1 order is cancelled");
        assertThat(admin(0, "show", "accounts")).containsPattern(account + " +BLOCKED");
        assertThat(admin(0, "set-account", account, "--status", "active")).startsWith("Account " + account);
    }

    @Test
    @Slow
    void shouldKeepTheSecretOfAnApiKeyWhosePermissionsChange() {
        final String account = Long.toString(ACCOUNT);
        final String created = admin(0, "api-key", account, "--withdraw");
        final String id = printed("X-API-Key", created);
        final String leaked = printed("secret", created);
        final String renewed =
                printed("secret", admin(0, "api-key", account, "--id", id, "--generation", "2", "--withdraw"));

        assertThat(renewed).isNotEqualTo(leaked);
        assertThat(admin(0, "show", "api-keys"))
                .containsPattern(id + " +account " + account + " generation 2 trade.withdraw enabled");
        assertThat(admin(1, "api-key", account, "--id", id, "--generation", "3"))
                .contains("or --no-withdraw");
        assertThat(admin(1, "api-key", account, "--id", id, "--generation", "1", "--withdraw"))
                .contains("never work again");
        assertThat(admin(0, "api-key", account, "--id", id, "--read-only"))
                .startsWith("API key " + id + " of account " + account + " is set: read (sequence ")
                .contains(renewed);
        assertThat(admin(0, "api-key", account, "--id", id, "--generation", "3"))
                .contains(" is set: read (sequence ");
        assertThat(admin(0, "api-key", account, "--id", id, "--disable")).doesNotContain("secret");
        assertThat(admin(1, "api-key", account, "--id", id, "--spend", "USD=1")).contains("is revoked");
        assertThat(admin(0, "show", "api-keys")).containsPattern(id + " .* generation 3 read disabled");
        assertThat(admin(1, "api-key", account, "--id", "17", "--disable")).contains("there is no API key 17");
        assertThat(admin(1, "api-key", account, "--id", "17", "--read-only")).contains("there is no API key 17");
    }

    @Test
    @Slow
    void shouldGiveARoleBackOnlyWhenToldTo() {
        final String key = "12".repeat(32);
        assertThat(admin(1, "principal", "node", key, "--disable")).contains("has never had a role");
        admin(0, "principal", "node", key);
        assertThat(admin(1, "principal", "gateway", key)).contains("has the role NODE");
        admin(0, "principal", "node", key, "--disable");

        admin(0, "init", "--node-key", key);

        assertThat(admin(0, "show", "principals")).containsPattern(key + " +NODE +disabled");
    }

    @Test
    @Slow
    void shouldLimitWhatAKeyMaySpend() {
        final String account = Long.toString(ACCOUNT);
        final String id =
                printed("X-API-Key", admin(0, "api-key", account, "--spend", "usd=99.5", "--spend", "DEC=1/total"));

        assertThat(admin(0, "show", "api-keys")).contains("enabled DEC=1/total (1 left) USD=99.5/day (99.5 left)");
        assertThat(admin(1, "api-key", account, "--spend", "USD=1/month")).contains("hour, day, week or total");
        assertThat(admin(1, "api-key", account, "--spend", "DOGE=1")).contains("there is no asset DOGE");
        admin(0, "api-key", account, "--id", id, "--spend-freely");
        assertThat(admin(0, "show", "api-keys")).doesNotContain("left");
    }

    @Test
    void shouldKeepAFeeSchedule() {
        assertThat(admin(0, "fee-tier", "5", "-50", "400")).startsWith("Fee tier 5 is set: maker -0.005%, taker 0.04%");
        admin(0, "fee-tier", "6", "-0.01%", "0.03%");
        assertThat(admin(0, "volume-tier", "6", "usd", "1000000.5"))
                .startsWith("Fee tier 6 is earned with 1000000.5 USD");
        admin(0, "market-fees", "DEC/USD", "5", "-0.02%", "250");
        admin(0, "create-account", "7000", "--fee-tier", "6");

        assertThat(admin(0, "show", "fees"))
                .containsPattern("any other +5 +-0.005% +0.04% +-")
                .containsPattern("any other +6 +-0.01% +0.03% +1000000.5 USD")
                .containsPattern("DEC/USD +5 +-0.02% +0.025%");
        assertThat(admin(0, "show", "fees", "7000"))
                .contains("Firm 7000 was given tier 6 and has earned none; 30-day volume 0 USD")
                .containsPattern("DEC/USD +-0.02% +0.025%")
                .containsPattern("BTC/USD +-0.01% +0.03%");
        admin(0, "market-fees", "DEC/USD", "5", "--remove");
        assertThat(admin(0, "show", "fees")).doesNotContain("DEC/USD");

        assertThat(admin(1, "volume-tier", "5", "BTC", "1")).contains("volumes are counted in USD");
        assertThat(admin(1, "volume-tier", "9", "USD", "1")).contains("UNKNOWN_FEE_TIER");
        assertThat(admin(1, "fee-tier", "256", "0", "0")).contains("from 0 to 254");
        assertThat(admin(1, "fee-tier", "5", "0", "-1")).contains("INVALID_RATE");
        assertThat(admin(2, "fee-tier", "5", "0.1", "0.2")).contains("0.1 is not a rate");
        assertThat(admin(1, "market-fees", "DEC/USD", "5", "100")).contains("or --remove");
    }

    @Test
    @Slow
    void shouldCountAndAwaitAMassCancelThatTakesSeveralSlices() {
        final int orders = 20_001;
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 0; i < orders; i++) {
                final TestCommands.Command order = TestCommands.limitOrder(ACCOUNT + 1, 4, Side.BUY, ONE / 1000, ONE);
                // Waiting for every hundredth order, which includes the last, also waits for those before it.
                if (i % 100 == 0 || !gateway.offer(order)) {
                    ExchangeTestCluster.accept(gateway, order);
                }
            }

            assertThat(admin(0, "mass-cancel", "all", "--instrument", "DEC/BTC"))
                    .startsWith(orders + " orders are cancelled (sequence ");

            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(ACCOUNT + 1, 4, Side.BUY, ONE / 1000, ONE));
        }
        assertThat(admin(0, "mass-cancel", "all", "--instrument", "DEC/BTC")).startsWith("1 orders are cancelled");
    }

    @Test
    @Slow
    void shouldCancelAndShowTheOrdersOfAFirm() {
        admin(0, "create-account", "7101");
        final String sub = admin(0, "sub-account", "7101", "Günlük").split(" ")[1];
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            assertThat(admin(0, "deposit", sub, "USD", "10", "--id", "firm-7101"))
                    .contains("is credited", "the ledger could not be searched");
            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(Long.parseLong(sub), 3, Side.BUY, ONE, ONE));
        }

        assertThat(admin(0, "mass-cancel", "7101"))
                .startsWith("0 orders are cancelled")
                .contains("1 orders of its sub-accounts are still open");
        assertThat(admin(0, "show", "orders", "7101", "--firm")).contains(sub);
        assertThat(admin(0, "mass-cancel", "7101", "--firm")).startsWith("1 orders are cancelled");
    }

    @Test
    @Slow
    void shouldCreateAndListSubAccounts() throws IOException {
        admin(0, "fee-tier", "3", "0", "0");
        admin(0, "create-account", "7001", "--fee-tier", "3");
        final String sub = admin(0, "sub-account", "7001", "desk").split(" ")[1];
        assertThat(admin(0, "sub-account", "7001", "Büro 100%", "--rename", sub))
                .startsWith("Sub-account " + sub + " of account 7001 is named Büro 100%");
        admin(0, "set-account", sub, "--status", "blocked");

        assertThat(admin(0, "show", "sub-accounts", "7001")).containsPattern("7001 +" + sub + " +BLOCKED +Büro 100%");
        assertThat(admin(0, "show", "accounts")).containsPattern(sub + " +BLOCKED +3 .* 7001 \\(Büro 100%\\)");
        assertThat(admin(1, "sub-account", "7001", "Büro 100%")).contains("ALREADY_EXISTS");
        assertThat(admin(1, "sub-account", sub, "deeper")).contains("use its firm's master account");
        assertThat(admin(1, "sub-account", "7001", "x", "--rename", "7")).contains("no such sub-account");
        assertThat(admin(1, "sub-account", "7001", "x".repeat(65))).contains("1 to 64");
        assertThat(admin(1, "set-account", sub, "--fee-tier", "0")).contains("set that of account 7001");

        final Path journal = folder.resolve("firms.json");
        exchange(0, "journal", "dump", "--member", "0", "--output", journal.toString());
        assertThat(Files.readString(journal)).contains("\"masterAccount\":7001,\"name\":\"Büro 100%\"");
    }

    private static String printed(final String name, final String output) {
        return output.lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*: *", "");
    }

    @Test
    void shouldShowOrdersPositionsAndConnections() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(ACCOUNT, 2, Side.SELL, 100 * ONE, ONE));
            ExchangeTestCluster.accept(gateway, TestCommands.limitOrder(ACCOUNT + 1, 2, Side.BUY, 100 * ONE, 3 * ONE));
        }
        final String buyer = Long.toString(ACCOUNT + 1);
        assertThat(admin(0, "show", "positions"))
                .containsPattern(ACCOUNT + " +BTC/USD +-1 +100 +0 +0")
                .containsPattern(buyer + " +BTC/USD +1 +100 +0 +0");
        assertThat(admin(0, "show", "orders", buyer)).containsPattern("BTC/USD +BUY +limit +GTC +100 +3 +2");
        assertThat(admin(0, "show", "connections", buyer))
                .contains("CONNECTION")
                .doesNotContain(buyer);
    }

    @Test
    @Slow
    void shouldAdministerTheJournalsConsumers() {
        assertThat(admin(0, "consumer", "archive", "--register", "--reason", "copies"))
                .startsWith("Consumer archive is registered (sequence ");
        assertThat(admin(1, "consumer", "archive", "--register")).contains("ALREADY_EXISTS");
        assertThat(admin(1, "consumer", "Archive", "--register")).contains("is not a valid name");
        assertThat(admin(2, "consumer", "archive")).contains("--register");
        assertThat(admin(0, "retention", "--margin", "3d"))
                .contains("kept for 3d")
                .contains("2 nodes are short");
        assertThat(admin(0, "retention", "--scarce-members", "1"))
                .contains("kept for 3d")
                .contains("1 node is short");
        assertThat(admin(1, "retention", "--scarce-members", "17")).contains("from 1 to 16");
        assertThat(admin(1, "retention", "--margin", "367d")).contains("INVALID_DURATION");
        final String consumers = admin(0, "consumers");
        // The journal's length depends on the tests that have run before.
        final String[] end = consumers.split("journal's end\\) +")[1].split(" +");
        final double mibBehind = Long.parseLong(end[1]) / (1024.0 * 1024);
        assertThat(Long.parseLong(end[0])).isPositive();
        assertThat(consumers)
                .containsPattern("archive +0 +0 +%s +%.1f\n".formatted(end[0], mibBehind))
                .contains("Kept for at least 3d");
        assertThat(admin(0, "consumer", "archive", "--forget")).startsWith("Consumer archive is removed");
        assertThat(admin(1, "consumer", "archive", "--forget")).contains("UNKNOWN_CONSUMER");
        assertThat(admin(0, "consumers")).doesNotContain("archive").contains("No consumer is registered");
        assertThat(admin(0, "space"))
                .containsPattern("0 +[0-9]+ +[0-9]+ +[0-9]+ +ample")
                .contains("Order entry is open");
        assertThat(admin(0, "snapshot")).contains("All nodes are taking a snapshot");
    }

    @Test
    @Slow
    void shouldAcknowledgeOnlyExistingEventsOfOutsideConsumers() {
        assertThat(admin(1, "consumer", "firm", "--acknowledge", "5")).contains("UNKNOWN_CONSUMER");
        assertThat(admin(0, "consumer", "firm", "--register")).contains("consumer firm --acknowledge SEQUENCE");

        assertThat(admin(0, "consumer", "firm", "--acknowledge", "9"))
                .startsWith("Consumer firm has acknowledged the events up to 9 (sequence ");
        assertThat(admin(0, "consumer", "firm", "--acknowledge", "9")).contains("up to 9. Nothing is changed");
        assertThat(admin(1, "consumer", "firm", "--acknowledge", "1000000")).contains("beyond the journal's end");
        assertThat(admin(1, "consumer", "firm", "--acknowledge", "-1")).contains("0 or more");
        assertThat(admin(1, "consumer", "ledger", "--acknowledge", "9")).contains("only the ledger adapter");
        assertThat(admin(0, "consumers")).containsPattern("firm +9 +[1-9]");

        admin(0, "consumer", "firm", "--acknowledge", "0");
        assertThat(admin(0, "consumers")).containsPattern("firm +0 +0 ");
        admin(0, "consumer", "firm", "--forget");
    }

    @Test
    @Slow
    void shouldWriteReasonsIntoTheJournal() throws IOException {
        final String account = Long.toString(ACCOUNT + 1);
        admin(0, "status", "ETH/USD", "open", "--reason", "why status");
        admin(0, "instrument-rules", "ETH/USD", "--collar", "0", "--reason", "why rules");
        admin(0, "account-limits", account, "--max-position", "0", "--reason", "why limits");
        admin(0, "kill-switch", account, "--reason", "why kill");
        admin(0, "set-account", account, "--status", "active", "--reason", "why account");
        admin(0, "retention", "--margin", "1d", "--reason", "why retention");
        admin(0, "consumer", "reasons", "--register", "--reason", "why consumer");
        admin(0, "consumer", "reasons", "--forget");

        final Path journal = folder.resolve("journal.json");
        exchange(0, "journal", "dump", "--member", "0", "--output", journal.toString());
        assertThat(Files.readString(journal))
                .contains("why status", "why rules", "why limits", "why kill", "why account")
                .contains("why retention", "why consumer");
    }

    private static String admin(final int expectedExitCode, final String... arguments) {
        return exchange(
                expectedExitCode,
                Stream.concat(Stream.of("admin"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static String exchange(final int expectedExitCode, final String... arguments) {
        final int basePort =
                Integer.parseInt(cluster.members().get(0).archiveControl().split(":")[1]);
        final Map<String, String> environment = new HashMap<>();
        environment.put("CLUSTER_HOSTS", "127.0.0.1");
        environment.put("CLUSTER_BASE_PORT", Integer.toString(basePort));
        environment.put("OPERATOR_KEY_FILE", folder.resolve("operator.key").toString());
        environment.put("DATA_DIR", folder.toString());
        // An empty password is refused before connecting, so no command reaches a PostgreSQL of this machine.
        environment.put("POSTGRES_PASSWORD_FILE", "/dev/null");
        environment.put("API_MASTER_SECRET", "of this test's API keys");
        final CommandLine commandLine = OperatorCommandLine.of(environment, arguments);
        final StringWriter out = new StringWriter();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(out, true));
        assertThat(commandLine.execute(arguments)).as(out.toString()).isEqualTo(expectedExitCode);
        return out.toString();
    }
}
