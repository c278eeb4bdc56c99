package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.anvil.EthereumDevnet;
import io.unidatum.exchange.drills.exchange.ApiKey;
import io.unidatum.exchange.drills.exchange.ArchivingPostgres;
import io.unidatum.exchange.drills.exchange.LedgerQueries;
import io.unidatum.exchange.drills.exchange.Pauses;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.load.FundsRequests;
import io.unidatum.exchange.driver.RestDriver;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.fixtures.postgres.Checkpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Does one of everything after a backup, restores it twice, and compares with the chains and a bank's statement. */
@Slow
@RunsAlone
@Needs({Tool.PGBACKREST, Tool.POSTGRESQL, Tool.ANVIL})
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class RestoreOfEverythingTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final long ONE = 100_000_000L;
    private static final BigInteger ETHER = BigInteger.TEN.pow(18);
    private static final String OLD_PASSWORD = "plum gravel ninety tundra";
    private static final String NEW_PASSWORD = "walnut ferry sixteen canyon";
    private static final String DEC_PAYEE = "DEC" + "4d".repeat(20);
    private static final String ETH_PAYEE = "0x" + "51".repeat(20);
    private static final String LATER_DEC_PAYEE = "DEC" + "4e".repeat(20);
    private static final long ANN = 1003;
    private static final long BEN = 1004;
    private static final long FRAUDSTER = 1005;
    private static final long DEPOSITOR = 1007;
    private static final long DEBTOR = 1008;
    private static final long SELLER = 1010;
    private static final long BUYER = 1011;
    private static final long LEAVER = 1200;

    /** The operator's changes after the backup, apart from those of funds. */
    private static final List<String> SETTINGS = List.of(
            "create-account 1300 --fee-tier 0",
            "api-key 1300 --id 77 --create --spend EUR=5/week",
            "set-account 1006 --max-open-orders 9",
            "account-limits 1006 --instrument DEC/USD --max-position 5000",
            "create-asset 7 LTC --display-name Litecoin --decimals 4",
            "create-instrument 7 LTC/EUR --tick 0.01 --lot 0.01 --max-quantity 100 --min-notional 5 --announced",
            "instrument-rules BTC/USD --collar 5% --halt 5m",
            "status ETH/USD post-only --reason thin",
            "delist DEC/BTC",
            "fee-tier 3 -0.005% 0.04%",
            "volume-tier 3 USD 1000000",
            "market-fees BTC/USD 0 0 0.05%",
            "withdrawal-rules BTC --fee 0.1 --minimum 1 --disable",
            "deposit-instructions EUR --text O'Brien's",
            "capacity --withdrawals 999",
            "retention --margin 3d",
            "consumer auditor --register");

    private final String dismissedOperator = Ed25519Key.generate().publicKeyHex();
    /** The rows of the bank's statement, in whole EUR. */
    private final List<Long> statement = new ArrayList<>();

    @TempDir(factory = InMemory.class)
    private Path folder;

    private RunningExchange exchange;
    private LedgerQueries ledger;
    private Registered unchanged;
    private Registered resetter;
    private ApiKey keptKey;
    private ApiKey revokedKey;
    private String staleOrder;
    private String paid;
    private String failed;
    private String unpaid;
    private String cancelled;
    private List<String> lostPayments;
    private Map<String, String> balances;

    @Test
    void shouldPayNothingTwiceAndReviveNothing() throws Exception {
        // Launcher.QUICK_START would slow down the restores, whose hashes and decryption need the C2 compiler.
        final Map<String, String> settings = Map.of("AERON_FOLDER", folder.toString());
        exchange = new RunningExchange(Launcher.prepared(), folder.resolve("data"), settings);
        ledger = new LedgerQueries(exchange);
        try (ArchivingPostgres postgres = new ArchivingPostgres(
                        Tool.POSTGRESQL.path().getParent(),
                        folder.resolve("server"),
                        exchange.ports().postgres());
                RunningExchange running = exchange) {
            postgres.create(Path.of("../../deploy/pgbackrest/configure").toAbsolutePath(), "64MiB");
            postgres.attach(running);
            CustodianClient.enable(exchange);
            running.start();
            setUp();
            tradeAndCheckCheckpoints();
            running.run(0, "backups", "--once", "--backup-postgres=dump");
            moveMoney();
            tradeAndCheckCheckpoints();
            revokeAndChangeSettings();

            restoreWithTheAdapterFirst();
            assertRecovered();
            restoreWithAdoptFirst();
            assertRecovered();
            repeatTheReportedChanges();
            resume();
            tradeAndCheckCheckpoints();
        }
    }

    private void setUp() {
        admin("create-asset 6 EUR --decimals 2");
        admin("withdrawal-rules EUR --fee 1 --minimum 1 --enable");
        admin("create-account " + LEAVER);
        admin("principal operator " + dismissedOperator);
        for (final long account : List.of(ANN, BEN)) {
            admin("deposit " + account + " EUR 1000 --id first-" + account);
            statement.add(1_000L);
        }
        await().atMost(TIMEOUT).until(() -> hasEuros(BEN));
        paid = withdraw(ANN, "EUR", "100", "DE62370400440532013001");
        failed = withdraw(ANN, "EUR", "200", "DE35370400440532013002");
        unpaid = withdraw(ANN, "EUR", "300", "DE08370400440532013003");
        cancelled = withdraw(ANN, "EUR", "10", "DE89370400440532013000");
        staleOrder = sell();
        unchanged = new Registered(exchange, "unchanged@example.org", OLD_PASSWORD);
        resetter = new Registered(exchange, "resetter@example.org", OLD_PASSWORD);
        keptKey = unchanged.createKey();
        revokedKey = unchanged.createKey();
        awaitRows("FROM withdrawal_claims HAVING count(*) = 4");
        awaitRows("FROM settlement_transfers HAVING count(*) > 0 AND bool_and(state = 'confirmed')");
    }

    private void moveMoney() throws Exception {
        admin("end-withdrawal " + paid + " --completed wire-1 --network-fee 1");
        admin("end-withdrawal " + failed + " --failed --unpaid --reason closed");
        final RestResponse cancel = new RestDriver(
                        exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT)
                .call(RestRequest.of("DELETE", "/api/v1/account/withdrawals/" + cancelled, null)
                        .as(ANN));
        assertThat(cancel.status()).as(cancel.error()).isEqualTo(202);
        final String byCustodian = withdraw(BEN, "EUR", "400", "DE78370400440532013004");
        await().atMost(TIMEOUT).until(() -> payable().contains(byCustodian));
        custodian("POST", "withdrawals/" + byCustodian, "{\"status\":\"completed\"}");
        admin("deposit " + BEN + " EUR 50 --id wire-2");
        custodian("POST", "deposits", "{\"id\":\"SEPA 7\",\"account\":\"1003\",\"asset\":\"EUR\",\"amount\":\"70\"}");
        admin("adjust --reason recalled -- " + BEN + " EUR -3");
        admin("adjust --reason recalled --id again -- " + BEN + " EUR -3");
        admin("deposit " + DEBTOR + " EUR 500 --id wire-3");
        await().atMost(TIMEOUT).until(() -> hasEuros(DEBTOR));
        admin("end-withdrawal " + withdraw(DEBTOR, "EUR", "450", "DE51370400440532013005") + " --completed wire-4");
        statement.addAll(List.of(-101L, -400L, 50L, 70L, -3L, -3L, 500L, -450L));

        exchange.decoin().pay(FundsRequests.address(exchange, DEPOSITOR, "DEC"), 5 * ONE);
        ethereum().pay(FundsRequests.address(exchange, DEPOSITOR, "ETH"), ETHER);
        awaitRows("FROM settlement_transfers WHERE kind = 'sweep' AND state = 'confirmed'");
        lostPayments =
                List.of(byCustodian, withdraw(BEN, "DEC", "25", DEC_PAYEE), withdraw(BEN, "ETH", "0.5", ETH_PAYEE));
        awaitRows("FROM withdrawals HAVING count(*) FILTER (WHERE state = 2) = 5");
        awaitRows("FROM network_deposits n JOIN deposits USING (deposit_id)");
        balances = depositorsBalances();
    }

    private void revokeAndChangeSettings() {
        unchanged.revoke(revokedKey);
        resetter.choosePassword(NEW_PASSWORD);
        admin("kill-switch " + FRAUDSTER + " --reason fraud");
        admin("close-account " + LEAVER);
        admin("principal operator " + dismissedOperator + " --disable");
        SETTINGS.forEach(this::admin);
        awaitRows("FROM journal_consumers WHERE consumer = 'auditor'");
    }

    private void restoreWithTheAdapterFirst() {
        exchange.stop();
        exchange.start("--restore", "latest");

        assertThat(exchange.consoleText())
                .contains("Withdrawal " + paid + " of 100 EUR of account 1003 is completed again")
                .contains("Settlement has resumed", "not fully repaired")
                .containsOnlyOnce("Not done")
                .contains("Not done: Withdrawal 6 of 450 EUR")
                .doesNotContain("cannot be read");
    }

    /** This restore also loses the repairs of the first one, whose debits must not be listed as adjustments. */
    private void restoreWithAdoptFirst() throws Exception {
        exchange.stop();
        exchange.processes().hold("ledger");
        final FutureTask<Void> start = new FutureTask<>(() -> exchange.start("--restore", "latest"), null);
        Daemons.start("run", start);
        await().atMost(TIMEOUT)
                .ignoreException(UncheckedIOException.class)
                .until(() -> start.isDone() || exchange.processes().all().containsKey("ledger"));
        if (start.isDone()) {
            // The start cannot succeed without the ledger adapter, so this reports why it has failed.
            start.get();
        }
        final FutureTask<String> adopt = new FutureTask<>(() -> exchange.run(1, "settlement", "adopt"));
        Daemons.start("adopt", adopt);
        awaitRows("FROM pg_stat_activity WHERE application_name = 'exchange-adopt'");
        exchange.processes().release("ledger");

        assertThat(adopt.get())
                .contains("Settlement has resumed")
                .containsOnlyOnce("Not done")
                .containsOnlyOnce("--reason=withdrawal");
        start.get();
    }

    private void assertRecovered() throws Exception {
        final long inTheGap =
                ledger.number("SELECT last_sequence FROM orders WHERE order_id = " + staleOrder) - 1_000_000;
        assertThat(exchange.run(1, "journal", "verify", "--member=0", "--until=" + inTheGap))
                .contains("nothing is verified at sequence");
        assertThat(exchange.run(1, "status")).contains("all withdrawals are paused");
        assertThat(exchange.trader(ANN).get("/api/v1/orders/" + staleOrder).text("cancel_reason"))
                .isEqualTo("recovery");
        assertThat(works(keptKey)).isTrue();
        assertThat(works(revokedKey)).isFalse();
        assertThat(unchanged.isLoggedIn()).isTrue();
        assertThat(unchanged.acceptsPassword(OLD_PASSWORD)).isTrue();
        assertThat(resetter.isLoggedIn()).isFalse();
        assertThat(List.of(OLD_PASSWORD, NEW_PASSWORD)).noneMatch(resetter::acceptsPassword);
        assertThat(admin("show accounts " + FRAUDSTER)).contains("BLOCKED");
        assertThat(admin("show accounts " + DEBTOR)).contains("BLOCKED");
        assertThat(admin("show accounts " + LEAVER)).contains("CLOSED");
        assertThat(admin("show principals")).containsPattern(dismissedOperator + " +OPERATOR +disabled");

        assertThat(lostPayments)
                .as("repetitions under the keys of lost payments")
                .containsExactly(
                        withdraw(BEN, "EUR", "400", "DE78370400440532013004"),
                        withdraw(BEN, "DEC", "25", DEC_PAYEE),
                        withdraw(BEN, "ETH", "0.5", ETH_PAYEE));
        assertThat(ledger.pairs("SELECT withdrawal_id, state FROM withdrawals"))
                .isEqualTo(Map.of(paid, "2", failed, "3", unpaid, "1", cancelled, "1"));
        assertThat(payable()).isEmpty();
        assertThat(admin("checks")).contains("paused").doesNotContain("accepted");
        assertThat(admin("withdrawals")).contains("do not pay these assets");
        await().atMost(TIMEOUT).until(this::depositorsBalances, balances::equals);
        checkCheckpoints();
    }

    private void repeatTheReportedChanges() throws Exception {
        final String report = exchange.run(1, "settlement", "adopt");
        final List<String[]> commands = splitAsAShellWould(report.substring(report.indexOf("# These changes")));
        assertThat(commands).hasSizeGreaterThan(SETTINGS.size());
        commands.forEach(words -> SharedExchange.admin(exchange, words));

        assertThat(exchange.run(0, "settlement", "adopt")).contains("Nothing is paid until");
        assertThat(report).contains("status ETH/USD post-only", "--announced");
        assertThat(report).as("applied again").doesNotContain("delist DEC/BTC", "set-account 1006", "account-limits");
        assertThat(ledger.number("SELECT listing FROM instruments WHERE symbol = 'DEC/BTC'"))
                .isEqualTo(3);
        assertThat(admin("deposit-instructions EUR")).contains("O'Brien's");
        custodian("POST", "deposits", "{\"id\":\"SEPA 7\",\"account\":\"1003\",\"asset\":\"EUR\",\"amount\":\"70\"}");
        final long owed = ledger.number("SELECT sum(available + held) FROM balances WHERE asset_id = 6");
        assertThat(owed)
                .isEqualTo(ONE * statement.stream().mapToLong(Long::longValue).sum());
    }

    private void resume() throws Exception {
        final String later = withdraw(BEN, "DEC", "2", LATER_DEC_PAYEE);
        awaitRows("FROM withdrawal_checks WHERE withdrawal_id = " + later);
        resetter.choosePassword(NEW_PASSWORD);
        exchange.run(0, "settlement", "adopt");
        assertThat(decoinBalance(LATER_DEC_PAYEE)).isZero();

        admin("resume all");
        assertThat(payable()).isEmpty();
        final String newOrder = sell();
        assertThat(Pauses.release(exchange, "compared with the bank")).isOne();
        assertThat(exchange.run(0, "settlement", "adopt")).doesNotContain("Nothing is paid until");
        assertThat(exchange.trader(ANN).get("/api/v1/orders/" + newOrder).text("status"))
                .isEqualTo("new");

        assertThat(payable()).containsExactly(unpaid);
        assertThat(admin("withdrawals")).contains("do not pay withdrawal " + cancelled + ": it has been cancelled");
        assertThat(resetter.acceptsPassword(NEW_PASSWORD)).isTrue();
        await().atMost(TIMEOUT).until(() -> decoinBalance(LATER_DEC_PAYEE) == 2 * ONE);
        assertThat(decoinBalance(DEC_PAYEE)).isEqualTo(25 * ONE);
        assertThat(ethereum().balance(ETH_PAYEE, false)).isEqualTo(ETHER.shiftRight(1));
        assertThat(ledger.pairs("SELECT name, count(*) FROM admin_audit JOIN assets"
                        + " ON asset_id = (details ->> 'assetId')::int"
                        + " WHERE details ->> 'reason' LIKE 'withdrawal %' GROUP BY name"))
                .isEqualTo(Map.of("DEC", "1", "ETH", "1", "EUR", "2"));
        awaitRows("FROM withdrawals WHERE state = 2 AND withdrawal_id = " + later);
        awaitRows("FROM settlement_transfers HAVING bool_and(state = 'confirmed')");
        assertThat(exchange.run(0, "reconcile")).contains("CLEAN");
    }

    private void tradeAndCheckCheckpoints() throws SQLException {
        place(SELLER, "BTC/USD", "sell", "0.001", "50000");
        awaitRows("FROM trades WHERE taker_order_id = " + place(BUYER, "BTC/USD", "buy", "0.001", "50000"));
        checkCheckpoints();
    }

    /** Adds a checkpoint at every event, because the adapter would hardly pick one of so few. */
    private void checkCheckpoints() throws SQLException {
        final long lastEvent = ledger.number("SELECT max(sequence) FROM ledger_entries");
        try (Connection connection = exchange.database()) {
            Checkpoints.add(connection, 1);
            assertThat(Checkpoints.wrong(connection)).isEmpty();
        }
        assertThat(ledger.number("SELECT max(sequence) FROM balance_checkpoints"))
                .isBetween(lastEvent, ledger.number("SELECT max(sequence) FROM ledger_entries"));
    }

    private Map<String, String> depositorsBalances() throws SQLException {
        return ledger.pairs("SELECT asset_id, available FROM balances WHERE account_id = " + DEPOSITOR);
    }

    private boolean hasEuros(final long account) {
        return exchange.trader(account)
                .get("/api/v1/account/balance")
                .body()
                .toString()
                .contains("EUR");
    }

    private String admin(final String command) {
        return SharedExchange.admin(exchange, command.split(" "));
    }

    private String withdraw(final long account, final String asset, final String amount, final String address) {
        final ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("asset", asset).put("amount", amount).put("address", address);
        final RestResponse response = exchange.trader(account).post("/api/v1/account/withdrawals", body, address);
        assertThat(response.isOk()).as(response.error()).isTrue();
        return response.text("withdrawal_id");
    }

    private String sell() {
        return place(ANN, "DEC/USD", "sell", "1", "100");
    }

    private String place(
            final long account, final String symbol, final String side, final String quantity, final String price) {
        final ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("symbol", symbol)
                .put("side", side)
                .put("type", "limit")
                .put("quantity", quantity)
                .put("price", price);
        final RestResponse response = exchange.trader(account)
                .post("/api/v1/orders", body, UUID.randomUUID().toString());
        assertThat(response.isOk()).as(response.error()).isTrue();
        return response.text("order_id");
    }

    private boolean works(final ApiKey key) {
        final RestRequest request = RestRequest.of("GET", "/api/v1/account/balance", null)
                .signed(key.id(), HexFormat.of().parseHex(key.secret()), Long.toString(System.currentTimeMillis()));
        return new RestDriver(exchange.http(), exchange.host(), exchange.ports().rest(0), TIMEOUT)
                .call(request)
                .isOk();
    }

    private List<String> payable() {
        return custodian("GET", "withdrawals", null).findValuesAsText("withdrawal_id");
    }

    private JsonNode custodian(final String method, final String resource, final String body) {
        final RestResponse response = CustodianClient.call(exchange, 0, method, resource, body);
        assertThat(response.isOk()).as(response.error()).isTrue();
        return response.body();
    }

    private EthereumDevnet ethereum() {
        return exchange.ethereum().orElseThrow();
    }

    private long decoinBalance(final String address) {
        return exchange.decoin().get("/balance/" + address).path("balance").asLong();
    }

    private void awaitRows(final String query) {
        await(query)
                .atMost(TIMEOUT)
                .until(() -> ledger.number("SELECT count(*) FROM (SELECT " + query + ") found") > 0);
    }

    /** Returns the words after {@code exchange admin} of each command in a script. */
    private static List<String[]> splitAsAShellWould(final String script) throws IOException {
        final String printer = "exchange() { shift; printf '%s\\t' \"$@\"; echo; }\n";
        final Process shell = new ProcessBuilder("sh", "-ec", printer + script).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split("\t"))
                .toList();
    }
}
