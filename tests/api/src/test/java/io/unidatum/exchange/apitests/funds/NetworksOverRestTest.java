package io.unidatum.exchange.apitests.funds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Books;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import io.unidatum.exchange.fixtures.web.Browser;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests assets with networks over REST, WebSocket and the trading page. The ledger adapter's network list is faked. */
class NetworksOverRestTest {
    private static final String PATH = "/api/v1/account/withdrawals";
    private static final String ADDRESS = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private static final String LOWER = ADDRESS.toLowerCase(Locale.ROOT);
    private static final String BECH32 = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    private static final String DECOIN = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";
    private static final String CONTRACT = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48";
    private static final JsonResponse NETWORKS = JsonResponse.ok(Map.of(
            "networks",
            List.of(
                    Map.of("network", "decoin", "asset", "DEC"),
                    network("USD", "stopped", "eip155:10", 6, false),
                    token(network("USD", "ethereum", "eip155:1", 6, true)),
                    network("USD", "arbitrum", "eip155:42161", 6, true),
                    network("BTC", "bitcoin", "bitcoin:main", 8, false))));

    private static Exchange exchange;
    private static Books books;
    private static StatusServer ledger;
    private static EdgeGateway gateway;
    private static RestClient rest;

    @BeforeAll
    static void start() throws IOException {
        exchange = Exchange.launch(1);
        for (int asset = 1; asset <= 4; asset++) {
            exchange.operate(TestCommands.withdrawalRules(asset, 1, 1));
        }
        books = new Books(exchange);
        ledger = ledger(request -> NETWORKS);
        gateway = gateway(ledger);
        rest = new RestClient(gateway.restPort());
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(gateway, ledger, books, exchange);
    }

    @Test
    void shouldWithdrawOnceOnTheChosenNetworkAndNameItEverywhere() {
        final RestClient owner = rest.as(1002).with("Idempotency-Key", "rent");
        final Response first;
        try (WsClient client = follow(1002)) {
            client.next("subscribed");
            first = withdraw(owner, "USD", "1.000001", " " + LOWER + " ", "Arbitrum");
            assertGoes(first.json(), ADDRESS, "arbitrum");
            assertGoes(client.next(message -> message.has("withdrawal")).get("withdrawal"), ADDRESS, "arbitrum");
        }
        assertThat(new ApiDescription().differences("POST", PATH, first.status(), first.json()))
                .isEmpty();
        assertThat(withdraw(owner, "USD", "1.000001", ADDRESS, "arbitrum").text("withdrawal_id"))
                .isEqualTo(first.text("withdrawal_id"));
        assertThat(withdraw(owner, "USD", "1.000001", ADDRESS, "ethereum").code())
                .isEqualTo("REQUEST_ID_REUSED");

        try (WsClient client = follow(1002)) {
            assertGoes(client.next("account").at("/withdrawals/0"), ADDRESS, "arbitrum");
        }
        books.awaitWritten(first.json().get("sequence").asLong());
        assertThat(owner.get(PATH + ".csv").http().body().lines().skip(1))
                .singleElement()
                .satisfies(
                        line -> assertThat(line).contains("," + ADDRESS + ",").endsWith(",arbitrum,,"));
    }

    @Test
    void shouldNeedNoNetworkWhereThereIsNoChoice() {
        final RestClient owner = rest.as(1003);

        assertGoes(
                withdraw(owner, "BTC", "1", BECH32.toUpperCase(Locale.ROOT), null)
                        .json(),
                BECH32,
                "bitcoin");
        assertGoes(withdraw(owner, "BTC", "1", BECH32, "bitcoin").json(), BECH32, "bitcoin");
        assertGoes(withdraw(owner, "DEC", "1", DECOIN, null).json(), DECOIN, "decoin");
        assertGoes(withdraw(owner, "DEC", "1", DECOIN, "decoin").json(), DECOIN, "decoin");
        assertGoes(withdraw(owner, "ETH", "1", "ByHand", null).json(), "ByHand", null);
    }

    @Test
    void shouldExplainInvalidRequests() {
        final RestClient owner = rest.as(1004);

        assertRefused(withdraw(owner, "USD", "1", ADDRESS, null), 400, "MISSING_FIELD", "ethereum or arbitrum");
        assertRefused(withdraw(owner, "USD", "1", ADDRESS, "bitcoin"), 400, "INVALID_FIELD", "ethereum or arbitrum");
        assertRefused(withdraw(owner, "ETH", "1", ADDRESS, "ethereum"), 400, "INVALID_FIELD", "has no network");
        assertRefused(withdraw(owner, "USD", "1", ADDRESS, "stopped"), 422, "WITHDRAWALS_DISABLED", "stopped");
        assertRefused(withdraw(owner, "USD", "1.0000001", ADDRESS, "ethereum"), 400, "INVALID_AMOUNT", "6 decimals");
        for (final String wrong : List.of(ADDRESS.replace("aA", "Aa"), ADDRESS + "on10", BECH32)) {
            assertRefused(withdraw(owner, "USD", "1", wrong, "ethereum"), 400, "INVALID_ADDRESS", "ethereum");
        }
        assertRefused(withdraw(owner, "BTC", "1", ADDRESS, null), 400, "INVALID_ADDRESS", "bitcoin");
    }

    @Test
    void shouldShowWhereDepositsAreStoppedAndPageThemById() {
        final Response assets = rest.get("/api/v1/market/assets");

        assertThat(new ApiDescription().differences("GET", "/api/v1/market/assets", assets.status(), assets.json()))
                .isEmpty();
        assertThat(assets.json().findValuesAsText("deposit_addresses"))
                .as("DEC, USD, BTC, ETH")
                .containsExactly("true", "true", "false", "false");
        assertRefused(
                rest.get("/api/v1/account/deposit-address?asset=USD&network=Stopped"),
                422,
                "DEPOSITS_DISABLED",
                "on stopped");
        assertThat(rest.get("/api/v1/account/deposits?limit=2").text("next_before"))
                .isEqualTo("02".repeat(32));
    }

    @Test
    void shouldRefuseWhatItCannotCheck() throws IOException {
        final AtomicBoolean isReady = new AtomicBoolean();
        final StatusServer late =
                ledger(request -> isReady.get() ? NETWORKS : JsonResponse.error(503, "NO", "not yet"));
        try (EdgeGateway other = gateway(late)) {
            final RestClient owner = new RestClient(other.restPort()).as(1005);
            assertRefused(withdraw(owner, "USD", "1", ADDRESS, "arbitrum"), 503, "LEDGER_UNAVAILABLE", "networks");
            assertThat(owner.get("/api/v1/account/deposit-address?asset=USD").status())
                    .isEqualTo(503);
            assertRefused(withdraw(owner, "BTC", "1", BECH32, null), 503, "LEDGER_UNAVAILABLE", "networks");

            isReady.set(true);
            await().until(() -> withdraw(owner, "USD", "1", ADDRESS, "arbitrum").status() == 201);
            late.close();

            assertRefused(withdraw(owner, "USD", "1", ADDRESS, "ethereum"), 503, "LEDGER_UNAVAILABLE", "checked");
        } finally {
            late.close();
        }
    }

    @Test
    @Slow
    @Needs({Tool.CHROMIUM, Tool.CHROMEDRIVER})
    void shouldLetThePageChooseANetwork() throws SQLException {
        try (Browser browser = Browser.borrow()) {
            browser.size(1440, 900).open("http://localhost:" + gateway.restPort() + "/?account=1006");
            browser.awaitText(".state", "Live");
            browser.click("#tab-funds");
            browser.awaitText("#panel-funds", "pending until the network calls it final");
            browser.awaitText("#pending-funds:first-child", "pending, 0 of 2 confirmations");
            browser.run("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
            browser.click("#pending-funds .copy");
            assertThat(browser.run("return window.copied")).asString().matches("(0x)?[0-9a-f]{64}");

            browser.click("#header-deposit");
            browser.click(".assets [value=USD]");
            browser.awaitText("dialog", "Use the network ethereum");
            browser.run("document.querySelector('dialog[open]').close()");

            giveBankInstructions("USD", "Example Ltd");
            browser.click("[aria-label='Deposit USD']");
            browser.awaitText("#deposit-instructions", "Example Ltd");
            browser.saveScreenshot("deposit-bank");
            browser.click("dialog [value=network]");
            browser.awaitText("dialog", "Use the network ethereum");
            assertThat(browser.text("dialog")).contains("Send the token USD", CONTRACT);
            assertThat(browser.findings("dialog")).isEmpty();
            browser.size(390, 664).saveScreenshot("deposit-token");
            browser.size(1440, 900);
            assertThat(browser.text("#deposit-network")).contains("arbitrum").doesNotContain("stopped");
            browser.choose("#deposit-network", "arbitrum");
            browser.awaitText("dialog", "Use the network arbitrum");
            assertThat(browser.text("dialog")).doesNotContain(CONTRACT);
            browser.run("document.querySelector('dialog').close()");

            browser.click("[aria-label='Withdraw BTC']");
            browser.awaitText("dialog", "It is sent on the network bitcoin.");
            browser.run("document.querySelector('dialog').close()");

            browser.click("[aria-label='Withdraw USD']");
            browser.type("#withdraw-address", LOWER);
            assertThat(browser.text("#withdraw-network")).doesNotContain("stopped");
            browser.click("dialog .control button");
            browser.click("dialog .submit");
            browser.awaitText("dialog .error", "Choose the network");
            browser.choose("#withdraw-network", "arbitrum");
            browser.awaitText("dialog .submit", "Withdraw 999,999.999999 USD");
            assertThat(browser.findings("dialog")).isEmpty();
            browser.click("dialog .submit");
            browser.awaitText("dialog:last-of-type", LOWER + " on arbitrum");
            browser.click("dialog:last-of-type .submit");
            browser.awaitText("#notices", "was requested");
        }
        try (WsClient client = follow(1006)) {
            assertGoes(client.next("account").at("/withdrawals/0"), ADDRESS, "arbitrum");
        }
    }

    private static void giveBankInstructions(final String asset, final String text) throws SQLException {
        books.awaitWritten(exchange.commit(TestCommands.recordStateHash()));
        try (Connection connection = Books.dataSource(books.postgresUrl()).getConnection()) {
            Sql.change(
                    connection,
                    "INSERT INTO deposit_instruction_changes (asset_id, text, author)"
                            + " SELECT asset_id, ?, 'ana' FROM assets WHERE name = ?",
                    text,
                    asset);
        }
    }

    private static Response withdraw(
            final RestClient owner, final String asset, final String amount, final String to, final String network) {
        return owner.post(
                PATH,
                RestClient.JSON
                        .createObjectNode()
                        .put("asset", asset)
                        .put("amount", amount)
                        .put("address", to)
                        .put("network", network)
                        .toString());
    }

    private static void assertGoes(final JsonNode withdrawal, final String address, final String network) {
        assertThat(withdrawal.path("address").asText())
                .as(withdrawal.toString())
                .isEqualTo(address);
        assertThat(withdrawal.path("network").textValue()).isEqualTo(network);
    }

    private static void assertRefused(
            final Response response, final int status, final String code, final String words) {
        assertThat(response.code()).as(response.json().toString()).isEqualTo(code);
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.json().at("/error/message").asText()).contains(words);
    }

    private static WsClient follow(final long account) {
        return WsClient.connect(gateway.webSocketPort())
                .send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"" + account + "\"}");
    }

    private static EdgeGateway gateway(final StatusServer adapter) {
        return exchange.gateway(ctx -> {
            ctx.neighbours.ledgerStatusUrls = List.of("http://127.0.0.1:" + adapter.port() + "/health");
            books.configure(ctx);
        });
    }

    private static StatusServer ledger(final JsonEndpoint networks) throws IOException {
        return StandInAdapter.serveOwnAddress(StatusServer.launch("127.0.0.1", 0, "ledger-adapter", () -> Diagnosis.UP))
                .serve("/internal/networks", networks)
                .serve("/internal/withdrawals", request -> JsonResponse.ok(Map.of("withdrawals", List.of())))
                .serve(
                        "/internal/deposits",
                        request -> JsonResponse.ok(Map.of(
                                "deposits",
                                List.of(
                                        deposit("01", "USD", "ethereum", 7, null),
                                        deposit("02", "BTC", "bitcoin", 0, 2)))))
                .serve(
                        "/internal/deposit-address",
                        request -> JsonResponse.ok(
                                Map.of("address", ADDRESS, "network", request.text("network"), "minimum", "1")));
    }

    private static Map<String, Object> network(
            final String asset, final String name, final String chain, final int decimals, final boolean isOpen) {
        return Map.of(
                "asset",
                asset,
                "network",
                name,
                "chain",
                chain,
                "decimals",
                decimals,
                "deposits",
                isOpen,
                "withdrawals",
                isOpen);
    }

    private static Map<String, Object> token(final Map<String, Object> network) {
        final Map<String, Object> token = new HashMap<>(network);
        token.put("contract", CONTRACT);
        return token;
    }

    private static Map<String, Object> deposit(
            final String id, final String asset, final String network, final int blocks, final Integer required) {
        final Map<String, Object> deposit = new HashMap<>(Map.of(
                "deposit_id",
                id.repeat(32),
                "transaction_id",
                "ab".repeat(32),
                "asset",
                asset,
                "network",
                network,
                "amount",
                "2",
                "status",
                "pending",
                "confirmations",
                blocks,
                "seen_at",
                "2026-01-31T12:00:00Z"));
        deposit.put("required_confirmations", required);
        return deposit;
    }
}
