package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Kill;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an operator's year on real processes, in the order of the manual's page on administration. It has assets of its
 * own, so every amount is exact although the exchange is shared.
 */
@Slow
@UsesSharedExchange
class BusinessYearTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String MARKET = "LTC/EUR";
    private static final String BOOK = "/api/v1/market/LTC-EUR/orderbook";
    private static final Pattern SEQUENCE = Pattern.compile("\\(sequence (\\d+)\\)");
    private static final String BALANCE = "/api/v1/account/balance";
    private static final String ORDERS = "/api/v1/orders";
    private static final String SYMBOLS = "/api/v1/market/symbols";
    private static final String UNCHANGED = "Nothing is changed";
    private static final long OPERATOR = 1200;
    private static final long ANN = 1201;
    private static final long BEN = 1202;

    private final RunningExchange exchange;
    private final Map<Long, KeyHolder> holders = new HashMap<>();

    @TempDir
    Path folder;

    BusinessYearTest(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    @Test
    void shouldKeepExactBooksFromListingToClosing() throws IOException {
        list();
        fund();
        openByAuction();
        killLeader();
        importAnOverlappingStatement();
        changeTheTick();
        restartFromASnapshot();
        tradeWithTheSurvivingOrder();
        collectFees();
        delist();
        closeAnAccount();
        reconcile();
    }

    private void list() {
        admin("create-asset 5 LTC --display-name Litecoin");
        assertThat(admin("show assets")).containsPattern("USD .*2 decimals");
        admin("create-asset 6 EUR --display-name Euro --decimals 2");
        final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(7);
        admin("create-instrument 5 LTC/EUR --tick 0.01 --lot 0.001 --max-quantity 10000 --min-notional 5 --opens " + day
                + "T14:00Z --opening-auction 1h");
        admin("market-fees LTC/EUR 0 0.1% 0.2%");
        List.of(OPERATOR, ANN, BEN).forEach(account -> holders.put(account, new KeyHolder(exchange, account)));

        awaitBody(BEN, BALANCE, body -> body.has("balances"));
        final JsonNode listed = market(get(BEN, SYMBOLS));
        assertThat(listed.path("listing").asText()).isEqualTo("announced");
        assertThat(listed.path("opens_at").asText()).startsWith(day + "T14:00:00");
    }

    private void fund() throws IOException {
        SharedExchange.admin(exchange, "deposit-instructions", "EUR", "--text", "IBAN DE89 3704 0044 0532 0130 00");
        final String statement = statement(1000);
        assertThat(admin("import EUR " + statement)).startsWith("Would credit 1 payment, 1000 EUR");
        assertThat(admin("import EUR " + statement + " --confirm --credit"))
                .startsWith("Credited 1 payment, 1000 EUR")
                .contains("not matched");
        final Path airdrop = Files.writeString(folder.resolve("airdrop.csv"), "account,amount\n" + ANN + ",10\n");
        admin("import LTC " + airdrop + " --label Welcome --confirm --credit");

        awaitBalance(BEN, "EUR", "1000");
        awaitBalance(ANN, "LTC", "10");
        assertThat(holders.get(ANN)
                        .post(ORDERS, Trader.limit(MARKET, "sell", "1", "80"))
                        .errorCode())
                .isEqualTo("INSTRUMENT_HALTED");
    }

    private void openByAuction() {
        admin("reschedule LTC/EUR --now");
        place(ANN, "sell", "5", "80");
        place(BEN, "buy", "5", "80");
        assertThat(balance(BEN, "LTC")).isEqualTo("0");

        admin("resume LTC/EUR");

        awaitBalance(BEN, "LTC", "5");
        awaitBalance(ANN, "EUR", "399.6");
    }

    private void killLeader() {
        final Kill kill =
                new Kill(exchange, "leader", List.of(exchange.cluster().leader(TIMEOUT)));
        kill.begin();
        try {
            exchange.cluster().leader(TIMEOUT);
        } finally {
            kill.heal();
        }
        exchange.cluster().awaitWhole(TIMEOUT);
        await().atMost(TIMEOUT).until(exchange::isHealthy);
    }

    private void importAnOverlappingStatement() throws IOException {
        assertThat(admin("import EUR " + statement(1000, 50) + " --credit")).startsWith("Credited 1 payment, 50 EUR");

        awaitBalance(BEN, "EUR", "649.6");
    }

    private void changeTheTick() {
        place(ANN, "sell", "1.5", "81.05");
        final String offTick = place(ANN, "sell", "1", "81.03");
        assertThat(admin("instrument-terms LTC/EUR --tick 0.05 --preview")).contains("would cancel 1 of 2 open orders");

        admin("instrument-terms LTC/EUR --tick 0.05");

        awaitCancel(offTick, "market_changed");
        assertThat(admin("instrument-terms LTC/EUR --tick 0.05")).contains(UNCHANGED);
    }

    private void restartFromASnapshot() {
        admin("snapshot");
        exchange.stop();
        exchange.start();

        for (final String node : RunningExchange.NODES) {
            assertThat(exchange.log(node).lines().filter(line -> line.contains("state restored")))
                    .last()
                    .asString()
                    .contains("snapshot=true");
        }
    }

    private void tradeWithTheSurvivingOrder() {
        assertThat(FollowedBook.describe(get(BEN, BOOK))).isEqualTo("bids [] asks [[\"81.05\",\"1.5\"]]");
        assertThat(market(get(BEN, SYMBOLS)).path("tick_size").asText()).isEqualTo("0.05");
        assertThat(holders.get(BEN)
                        .post(ORDERS, Trader.limit(MARKET, "buy", "1", "81.03"))
                        .status())
                .isEqualTo(400);

        place(BEN, "buy", "1.5", "81.05");

        awaitBalance(BEN, "EUR", "527.78185");
    }

    /** The auction earned 0.1 % of 400 from each side, and the second trade 0.3 % of 121.575 in all. */
    private void collectFees() {
        final String first = "collect-fees trading EUR 0.5 " + OPERATOR + " --id 2027-06 --new-account";
        admin(first);
        assertThat(SharedExchange.admin(exchange, 1, first.split(" "))).contains("nothing has moved");
        assertThat(admin("collect-fees trading EUR all " + OPERATOR + " --id 2027-12 --new-account"))
                .startsWith("Moved 0.664725 EUR");

        awaitBalance(OPERATOR, "EUR", "1.164725");
    }

    private void delist() {
        final String resting = place(ANN, "sell", "1", "90");

        admin("delist LTC/EUR");

        awaitCancel(resting, "delisted");
        awaitBody(ANN, SYMBOLS, body -> market(body) == null);
        awaitBody(
                ANN,
                "/api/v1/account/fills?symbol=" + MARKET,
                body -> body.path("fills").size() == 2);
        assertThat(admin("delist LTC/EUR")).contains(UNCHANGED);
    }

    private void closeAnAccount() {
        admin("withdrawal-rules EUR --fee 0 --minimum 1 --enable --reason open");
        admin("withdrawal-rules LTC --fee 0 --minimum 0.01 --enable --reason open");
        final String wire = withdraw(
                withdrawal("EUR", "521.05", "DE89 3704 0044 0532 0130 00").put("beneficiary", "Ann Müller"));
        final String coins = withdraw(withdrawal("LTC", "3.5", "ltc1qexample"));
        assertThat(admin("withdrawals")).contains("Ann Müller");
        admin("end-withdrawal " + wire + " --completed wire-2027-0042");
        admin("end-withdrawal " + coins + " --completed " + "5c1e".repeat(16));

        assertThat(admin("close-account " + ANN + " --give-up-dust")).contains("dust of 0.003425 EUR");

        assertThat(admin("show accounts " + ANN)).contains("CLOSED");
    }

    private void reconcile() {
        assertThat(admin("statement " + BEN))
                .containsPattern("EUR +0 +527.78185")
                .containsPattern("LTC +0 +6.5");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(revenue()).isEqualByComparingTo("1.164725"));
        exchange.run(0, "reconcile");
        awaitBody(BEN, "/api/v1/proof", body -> {
            final String statement = body.path("statement").asText();
            return statement.contains("\nasset EUR 528.95 ") && statement.contains("\nasset LTC 6.5 ");
        });
    }

    /** Adds up the export's days, because the test may run across midnight. */
    private BigDecimal revenue() {

        final List<String> lines = admin("revenue --by asset --csv").lines().toList();
        final int column = List.of(lines.get(0).split(",")).indexOf("revenue");
        return lines.stream()
                .filter(line -> line.contains("EUR"))
                .map(line -> new BigDecimal(line.split(",")[column]))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Writes a bank's statement with Ben's payments, and one whose sender gave no reference. */
    private String statement(final int... amounts) throws IOException {
        final String reference = get(BEN, "/api/v1/account/deposit-instructions?asset=EUR")
                .path("reference")
                .asText();
        final StringBuilder text =
                new StringBuilder("date;reference;amount;description\n2026-01-14;B-9;75,00;Top up\n");
        for (int row = 0; row < amounts.length; row++) {
            text.append("2026-01-15;B-%d;%d,00;Deposit %s\n".formatted(row, amounts[row], reference));
        }
        return Files.writeString(folder.resolve("statement.csv"), text).toString();
    }

    private static ObjectNode withdrawal(final String asset, final String amount, final String address) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("asset", asset)
                .put("amount", amount)
                .put("address", address);
    }

    private String withdraw(final ObjectNode request) {

        return succeeded(holders.get(ANN).post("/api/v1/account/withdrawals", request))
                .path("withdrawal_id")
                .asText();
    }

    private String place(final long account, final String side, final String quantity, final String price) {
        return succeeded(holders.get(account).post(ORDERS, Trader.limit(MARKET, side, quantity, price)))
                .path("order_id")
                .asText();
    }

    private void awaitCancel(final String orderId, final String reason) {
        final JsonNode order = awaitBody(ANN, ORDERS + "/" + orderId, body -> body.path("status")
                .asText()
                .equals("cancelled"));
        assertThat(order.path("cancel_reason").asText()).isEqualTo(reason);
    }

    private void awaitBalance(final long account, final String asset, final String available) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(balance(account, asset)).isEqualTo(available));
    }

    private String balance(final long account, final String asset) {
        for (final JsonNode balance : get(account, BALANCE).path("balances")) {
            if (balance.path("asset").asText().equals(asset)) {
                return balance.path("available").asText();
            }
        }
        return "0";
    }

    private JsonNode awaitBody(final long account, final String path, final Predicate<JsonNode> condition) {
        return await().atMost(TIMEOUT)
                .until(() -> holders.get(account).get(path), answer -> answer.isOk() && condition.test(answer.body()))
                .body();
    }

    private JsonNode get(final long account, final String path) {
        return succeeded(holders.get(account).get(path));
    }

    /** Returns the market's entry in the list of symbols, or null. */
    private static JsonNode market(final JsonNode list) {
        for (final JsonNode entry : list.path("symbols")) {
            if (entry.path("symbol").asText().equals(MARKET)) {
                return entry;
            }
        }
        return null;
    }

    private static JsonNode succeeded(final RestResponse response) {
        assertThat(response.isOk()).as(response.toString()).isTrue();
        return response.body();
    }

    /** Runs an action, and waits until the gateway has seen its effect if there is a customer to ask. */
    private String admin(final String line) {
        final String output = SharedExchange.admin(exchange, line.split(" "));
        final Matcher sequence = SEQUENCE.matcher(output);
        if (holders.containsKey(BEN) && sequence.find()) {
            awaitBody(BEN, BALANCE + "?min_sequence=" + sequence.group(1), body -> true);
        }
        return output;
    }
}
