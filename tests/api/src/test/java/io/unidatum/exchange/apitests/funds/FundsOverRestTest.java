package io.unidatum.exchange.apitests.funds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.JsonRequest;
import io.unidatum.exchange.runtime.JsonResponse;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.Diagnosis;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Rebinding;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the REST endpoints for deposits, withdrawals and proofs against a fake ledger adapter. */
class FundsOverRestTest {
    private static final String ADDRESS = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";
    private static final String PATH = "/api/v1/account/withdrawals";
    private static final List<String> ENDPOINTS = List.of(
            "/internal/withdrawals", "/internal/deposits", "/internal/deposit-address", "/internal/settlement/trades");

    /** The fake ledger adapter's handlers. It must run as long as the gateway, which keeps its connections open. */
    private static final Map<String, JsonEndpoint> ANSWERS = new ConcurrentHashMap<>();

    private static Exchange exchange;
    private static StatusServer ledger;
    private static EdgeGateway gateway;
    private static RestClient rest;

    private final AtomicReference<JsonRequest> asked = new AtomicReference<>();

    @BeforeAll
    static void start() throws IOException {
        // The withdrawal rules of DEC are exchange-wide.
        exchange = Exchange.launch(1);
        ledger = launch(0);
        gateway = gateway(ledger.port());
        rest = new RestClient(gateway.restPort());
    }

    @AfterAll
    static void stop() {
        CloseHelper.closeAll(exchange, ledger);
    }

    @AfterEach
    void forgetAnswers() {
        ANSWERS.clear();
    }

    @Test
    void shouldListWithdrawalsWithTheCallersFilters() {
        serve(
                "/internal/withdrawals",
                Map.of("withdrawals", List.of(withdrawal("7"), withdrawal("5")), "sequence", 1_000_000));

        final Response response =
                rest.as(1003).get("/api/v1/account/withdrawals?asset=dec&status=pending&limit=2&before=9");

        assertThat(response.status()).as(response.json().toString()).isEqualTo(200);
        assertThat(response.text("account")).isEqualTo("1003");
        assertThat(response.json().get("withdrawals")).hasSize(2);
        assertThat(response.json().at("/withdrawals/0/withdrawal_id").asText()).isEqualTo("7");
        assertThat(response.text("next_before")).isEqualTo("5");
        assertThat(asked.get().query())
                .containsEntry("account", "1003")
                .containsEntry("asset", "DEC")
                .containsEntry("status", "pending")
                .containsEntry("limit", "2")
                .containsEntry("before", "9");
        assertThat(rest.get("/api/v1/account/withdrawals?status=lost").code()).isEqualTo("INVALID_PARAMETER");
        assertThat(rest.get("/api/v1/account/withdrawals?limit=501").code()).isEqualTo("INVALID_PARAMETER");
        assertThat(rest.get("/api/v1/account/withdrawals?asset=XYZ").code()).isEqualTo("UNKNOWN_ASSET");
    }

    @Test
    void shouldShowOneWithdrawalOfTheCaller() {
        serve("/internal/withdrawals", Map.of("withdrawals", List.of(withdrawal("7")), "sequence", 1_000_000));

        final Response response = rest.as(1003).get("/api/v1/account/withdrawals/7");

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.text("withdrawal_id")).isEqualTo("7");
        assertThat(response.text("status")).isEqualTo("pending");
        assertThat(asked.get().path()).isEqualTo("7");
        assertThat(asked.get().text("account")).isEqualTo("1003");
        assertThat(rest.get("/api/v1/account/withdrawals/x").code()).isEqualTo("INVALID_WITHDRAWAL_ID");
    }

    @Test
    void shouldReturn404ForAnUnknownWithdrawalId() {
        serve(
                "/internal/withdrawals",
                request -> JsonResponse.error(404, "UNKNOWN_WITHDRAWAL", "the account has no withdrawal 8"));

        final Response response = rest.get("/api/v1/account/withdrawals/8");

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.code()).isEqualTo("UNKNOWN_WITHDRAWAL");
    }

    @Test
    void shouldListDepositsAndGiveAnAddress() {
        serve(
                "/internal/deposits",
                Map.of(
                        "deposits",
                        List.of(Map.of(
                                "deposit_id",
                                "ab",
                                "transaction_id",
                                "ab",
                                "asset",
                                "DEC",
                                "amount",
                                "1.5",
                                "status",
                                "credited")),
                        "sequence",
                        1_000_000));
        serve("/internal/deposit-address", Map.of("account", "1003", "asset", "DEC", "address", ADDRESS));

        assertThat(rest.as(1003)
                        .get("/api/v1/account/deposits")
                        .json()
                        .at("/deposits/0/amount")
                        .asText())
                .isEqualTo("1.5");
        assertThat(rest.get("/api/v1/account/deposits?before=7").code()).isEqualTo("INVALID_PARAMETER");
        final Response address = rest.as(1003).get("/api/v1/account/deposit-address?asset=DEC");

        assertThat(address.status()).isEqualTo(200);
        assertThat(address.text("address")).isEqualTo(ADDRESS);
        assertThat(asked.get().text("account")).isEqualTo("1003");
        assertThat(rest.get("/api/v1/account/deposit-address").code()).isEqualTo("MISSING_FIELD");
        assertThat(rest.get("/api/v1/account/deposit-address?asset=USD").code()).isEqualTo("DEPOSITS_DISABLED");
        assertThat(rest.as(1050)
                        .get("/api/v1/account/deposit-address?asset=DEC")
                        .code())
                .isEqualTo("UNKNOWN_ACCOUNT");
    }

    @Test
    void shouldNameNetworksAndDrawTheAddress() {
        final String address = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
        serve(
                "/internal/deposit-address",
                Map.of("account", "1003", "asset", "DEC", "address", address, "network", "decoin"));

        final Response response = rest.as(1003).get("/api/v1/account/deposit-address?asset=DEC&network=decoin&qr=true");

        assertThat(response.text("network")).isEqualTo("decoin");
        assertThat(response.json().at("/qr/path").asText()).startsWith("M4 4h7v1h-7z");
        assertThat(response.json().at("/qr/size").asInt()).isGreaterThan(29);
        assertThat(asked.get().query()).containsEntry("asset", "DEC").containsEntry("network", "decoin");
        assertThat(rest.get("/api/v1/account/deposit-address?asset=DEC&network=%27")
                        .code())
                .isEqualTo("INVALID_PARAMETER");
        for (final JsonNode asset : rest.get("/api/v1/market/assets").json().path("assets")) {
            final boolean isDec = "DEC".equals(asset.path("asset").asText());
            assertThat(asset.path("deposit_addresses").asBoolean()).isEqualTo(isDec);
            assertThat(asset.path("networks")).hasSize(isDec ? 1 : 0);
        }
    }

    @Test
    void shouldProveATradeOnlyToItsParties() {
        serve(
                "/internal/settlement/trades",
                Map.of("trade_id", "3", "maker_account", "1002", "taker_account", "1003", "state", "confirmed"));

        final Response maker = rest.as(1002).get("/api/v1/settlement/trades/3");
        final Response taker = rest.as(1003).get("/api/v1/settlement/trades/3");
        final Response other = rest.as(1004).get("/api/v1/settlement/trades/3");

        assertThat(maker.text("role")).isEqualTo("maker");
        assertThat(taker.text("role")).isEqualTo("taker");
        assertThat(taker.text("state")).isEqualTo("confirmed");
        assertThat(other.status()).isEqualTo(404);
        assertThat(other.code()).isEqualTo("UNKNOWN_TRADE");
        assertThat(rest.get("/api/v1/settlement/trades/0").code()).isEqualTo("INVALID_TRADE_ID");
    }

    @Test
    void shouldReportAnUnknownTradeWhenTheLedgerHasCaughtUp() {
        serve(
                "/internal/settlement/trades",
                request -> JsonResponse.error(404, "UNKNOWN_TRADE", "there is no trade 4"));
        serve("/internal/withdrawals", Map.of("withdrawals", List.of(), "sequence", 1_000_000));

        final Response response = rest.as(1002).get("/api/v1/settlement/trades/4");

        assertThat(response.status()).isEqualTo(404);
        assertThat(response.code()).isEqualTo("UNKNOWN_TRADE");
    }

    @Test
    void shouldAnswer503WhileTheLedgerIsAway() throws IOException {
        serve("/internal/deposits", Map.of("deposits", List.of(), "sequence", 1_000_000));
        final StatusServer dying = launch(FreePorts.basePort(1));
        try (EdgeGateway other = gateway(dying.port())) {
            final RestClient client = new RestClient(other.restPort());
            assertThat(client.get("/api/v1/account/deposits").status()).isEqualTo(200);
            dying.close();
            expectUnavailable(client, "/api/v1/account/withdrawals");
            expectUnavailable(client, "/api/v1/account/withdrawals/1");
            expectUnavailable(client, "/api/v1/account/deposits");
            expectUnavailable(client, "/api/v1/account/deposit-address?asset=DEC");
            expectUnavailable(client, "/api/v1/settlement/trades/1");
            assertThat(client.get("/api/v1/account/balance").status())
                    .as("the rest goes on")
                    .isEqualTo(200);
        } finally {
            dying.close();
        }
    }

    @Test
    @Slow
    void shouldAnswer503WhileTheLedgerHangs() {
        final CountDownLatch release = new CountDownLatch(1);
        serve("/internal/deposits", request -> {
            release.await();
            return JsonResponse.ok(Map.of());
        });
        try {
            expectUnavailable(rest, "/api/v1/account/deposits");
        } finally {
            release.countDown();
        }
    }

    @Test
    @Slow
    void shouldWaitUntilLedgerReachesTheRequestedSequence() {
        final AtomicInteger questions = new AtomicInteger();
        serve(
                "/internal/withdrawals",
                request -> JsonResponse.ok(Map.of(
                        "withdrawals",
                        List.of(withdrawal("7")),
                        "sequence",
                        request.number("min_sequence", 0, 0, Long.MAX_VALUE)
                                - (questions.incrementAndGet() < 3 ? 1 : 0))));

        assertThat(rest.get("/api/v1/account/withdrawals?min_sequence=500").status())
                .isEqualTo(200);
        assertThat(questions.get()).isEqualTo(3);

        serve("/internal/withdrawals", request -> JsonResponse.error(503, "NOT_YET", "not there yet"));
        final Response late = rest.get("/api/v1/account/withdrawals?min_sequence=500");
        assertThat(late.status()).isEqualTo(503);
        assertThat(late.code()).isEqualTo("SEQUENCE_NOT_REACHED");
        assertThat(late.header("Retry-After")).isNotNull();
    }

    @Test
    void shouldShowWithdrawalTermsWithTheAssets() {
        final JsonNode assets = rest.get("/api/v1/market/assets").json().get("assets");

        assertThat(assets).hasSize(4);
        assertThat(assets.findValuesAsText("asset")).contains("DEC", "USD", "BTC", "ETH");
        assertThat(assets.get(0).at("/withdrawals").has("enabled")).isTrue();
    }

    @Test
    void shouldHoldAWithdrawalWithoutPostgresOnlyIfThereIsNoKeyToLookUp() {
        exchange.operate(TestCommands.withdrawalRules(ExchangeTestCluster.DEC, 10_000_000L, 100_000_000L));
        try (EdgeGateway alone = gateway(ledger.port())) {
            // Use an account that no other test reads, because the other gateway sees the withdrawal slightly later.
            final RestClient owner = new RestClient(alone.restPort()).as(1012);
            final BigDecimal available = dec(owner, "available");
            final BigDecimal held = dec(owner, "held");
            final String request =
                    "{\"asset\":\"DEC\",\"amount\":\"5\",\"address\":\"" + ADDRESS + "\",\"max_fee\":0.1}";

            final Response keyed = owner.with("Idempotency-Key", "rent").post(PATH, request);
            final Response first = owner.post(PATH, request);

            assertThat(keyed.status()).isEqualTo(503);
            assertThat(keyed.code()).isEqualTo("HISTORY_UNAVAILABLE");
            assertThat(first.status()).as(first.json().toString()).isEqualTo(201);
            assertThat(first.text("account")).isEqualTo("1012");
            assertThat(first.text("amount")).isEqualTo("5");
            assertThat(first.text("fee")).isEqualTo("0.1");
            assertThat(first.text("address")).isEqualTo(ADDRESS);
            assertThat(first.text("status")).isEqualTo("pending");
            assertThat(dec(owner, "available")).isEqualByComparingTo(available.subtract(new BigDecimal("5.1")));
            assertThat(dec(owner, "held")).isEqualByComparingTo(held.add(new BigDecimal("5.1")));
        }
    }

    @Test
    void shouldReportARefusedWithdrawalAndHoldNoFunds() {
        exchange.operate(TestCommands.withdrawalRules(ExchangeTestCluster.DEC, 10_000_000L, 100_000_000L));
        final BigDecimal held = dec(rest.as(1011), "held");

        assertRefused(400, "INVALID_ADDRESS", "\"5\"", "\"" + ADDRESS.toUpperCase(Locale.ROOT) + "\"");
        assertRefused(400, "INVALID_ADDRESS", "\"5\"", "\"" + StandInAdapter.OWN_ADDRESS + "\"");
        assertRefused(400, "INVALID_AMOUNT", "\"0\"", "\"" + ADDRESS + "\"");
        assertRefused(422, "WITHDRAWAL_TOO_SMALL", "\"0.5\"", "\"" + ADDRESS + "\"");
        assertRefused(422, "WITHDRAWAL_FEE_TOO_HIGH", "\"5\"", "\"" + ADDRESS + "\",\"max_fee\":\"0.09\"");
        assertRefused(422, "INSUFFICIENT_BALANCE", "\"90000000000\"", "\"" + ADDRESS + "\"");
        assertThat(rest.as(1011)
                        .post(PATH, "{\"asset\":\"DEC\",\"amount\":\"90000000000\",\"address\":\"" + ADDRESS + "\"}")
                        .json()
                        .at("/error/message")
                        .asText())
                .contains("the amount and the fee")
                .doesNotContain("order");
        assertThat(rest.as(1011)
                        .post(PATH, "{\"asset\":\"ETH\",\"amount\":\"1\",\"address\":\"0abc\"}")
                        .code())
                .isEqualTo("WITHDRAWALS_DISABLED");
        assertThat(dec(rest.as(1011), "held")).isEqualByComparingTo(held);
    }

    @Test
    void shouldCancelAWithdrawalOfABlockedAccountOnceItsPayerRefundsIt() {
        final String id = open(1005);
        exchange.operate(TestCommands.setAccount(1005, AccountStatus.BLOCKED));
        final Set<Long> awaited = ConcurrentHashMap.newKeySet();
        serve("/internal/withdrawals", request -> {
            awaited.add(Long.parseLong(request.text("min_sequence")));
            return JsonResponse.ok(Map.of("withdrawals", List.of(withdrawal(id))));
        });

        final CompletableFuture<Response> cancel = CompletableFuture.supplyAsync(() -> cancel(1005, id));
        await("a read that waits for the cancel's event").until(() -> awaited.size() == 2);
        end(1005, id, WithdrawalState.FAILED);

        assertThat(List.of(cancel.join(), cancel(1005, id))).allSatisfy(response -> {
            assertThat(response.status()).as(response.json().toString()).isEqualTo(200);
            assertThat(response.text("status")).isEqualTo("failed");
        });
    }

    @Test
    void shouldAnswerACancelFromWhatTheLedgerKnows() {
        final String id = open(1006);
        final String unpaid = "waiting for the payer to confirm that it is unpaid";

        assertThat(cancel(1006, id, Map.of("status", "failed")).status()).isEqualTo(200);
        for (final Map<String, ?> paid :
                List.of(Map.of("signed", true), Map.of("status", "sent"), Map.of("status", "completed"))) {
            final Response refused = cancel(1006, id, paid);
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.code()).isEqualTo("WITHDRAWAL_NOT_CANCELLABLE");
        }
        final Response waiting = cancel(1006, id, Map.of("cancel_requested", true, "reason", unpaid));
        assertThat(waiting.status()).isEqualTo(202);
        assertThat(waiting.text("reason")).isEqualTo(unpaid);

        serve("/internal/withdrawals", request -> JsonResponse.error(404, "UNKNOWN_WITHDRAWAL", "there is none"));
        assertThat(cancel(1007, id).code()).isEqualTo("UNKNOWN_WITHDRAWAL");
        assertThat(cancel(1006, "x").code()).isEqualTo("INVALID_WITHDRAWAL_ID");
    }

    @Test
    @Slow
    void shouldRecordACancelWhileTheLedgerHangs() {
        final String id = open(1008);
        final long before = exchange.commit(TestCommands.recordStateHash());
        final CountDownLatch release = new CountDownLatch(1);
        serve("/internal/withdrawals", request -> {
            release.await();
            return JsonResponse.ok(Map.of());
        });
        try {
            final Response recorded = cancel(1008, id);

            assertThat(recorded.status()).as(recorded.json().toString()).isEqualTo(202);
            assertThat(recorded.text("status")).isEqualTo("pending");
            assertThat(recorded.json().path("cancel_requested").asBoolean()).isTrue();
            assertThat(exchange.commit(TestCommands.recordStateHash())).isEqualTo(before + 2);
            end(1008, id, WithdrawalState.COMPLETED);
            assertThat(cancel(1008, id).code()).isEqualTo("WITHDRAWAL_NOT_CANCELLABLE");
        } finally {
            release.countDown();
        }
    }

    private static String open(final long account) {
        exchange.operate(TestCommands.withdrawalRules(ExchangeTestCluster.DEC, 10_000_000L, 100_000_000L));
        return rest.as(account)
                .post(PATH, "{\"asset\":\"DEC\",\"amount\":\"2\",\"address\":\"" + ADDRESS + "\"}")
                .text("withdrawal_id");
    }

    private static void end(final long account, final String id, final WithdrawalState state) {
        exchange.operate(account, command -> command.endWithdrawal()
                .withdrawalId(Long.parseLong(id))
                .state(state));
    }

    private static Response cancel(final long account, final String id) {
        return rest.as(account).delete(PATH + "/" + id);
    }

    /** Cancels a withdrawal whose row in the ledger has the given fields. */
    private Response cancel(final long account, final String id, final Map<String, ?> fields) {
        final Map<String, Object> row = new HashMap<>(withdrawal(id));
        row.putAll(fields);
        serve("/internal/withdrawals", Map.of("withdrawals", List.of(row)));
        return cancel(account, id);
    }

    private static void assertRefused(final int status, final String code, final String amount, final String address) {
        final Response response =
                rest.as(1011).post(PATH, "{\"asset\":\"DEC\",\"amount\":" + amount + ",\"address\":" + address + "}");
        assertThat(response.code()).as(response.json().toString()).isEqualTo(code);
        assertThat(response.status()).as(code).isEqualTo(status);
        assertThat(response.json().at("/error/message").asText()).isNotBlank();
    }

    private static BigDecimal dec(final RestClient owner, final String part) {
        for (final JsonNode balance :
                owner.get("/api/v1/account/balance").json().get("balances")) {
            if (balance.get("asset").asText().equals("DEC")) {
                return new BigDecimal(balance.get(part).asText());
            }
        }
        return BigDecimal.ZERO;
    }

    private static EdgeGateway gateway(final int ledgerPort) {
        return exchange.gateway(
                ctx -> ctx.neighbours.ledgerStatusUrls = List.of("http://127.0.0.1:" + ledgerPort + "/health"));
    }

    private static StatusServer launch(final int port) throws IOException {
        final StatusServer server = Rebinding.whenPortIsFree(
                () -> StatusServer.launch("127.0.0.1", port, "ledger-adapter", () -> Diagnosis.UP));
        server.serve(
                "/internal/networks",
                request -> JsonResponse.ok(Map.of("networks", List.of(Map.of("network", "decoin", "asset", "DEC")))));
        StandInAdapter.serveOwnAddress(server);
        ENDPOINTS.forEach(
                path -> server.serve(path, request -> ANSWERS.get(path).respond(request)));
        return server;
    }

    private static void serve(final String path, final JsonEndpoint endpoint) {
        ANSWERS.put(path, endpoint);
    }

    private static void expectUnavailable(final RestClient client, final String path) {
        final Response response = client.get(path);
        assertThat(response.status()).as(path).isEqualTo(503);
        assertThat(response.code()).isEqualTo("LEDGER_UNAVAILABLE");
        assertThat(response.header("Retry-After")).isEqualTo("2");
    }

    private void serve(final String path, final Map<String, Object> body) {
        serve(path, request -> {
            asked.set(request);
            return JsonResponse.ok(body);
        });
    }

    private static Map<String, Object> withdrawal(final String id) {
        return Map.of(
                "withdrawal_id",
                id,
                "asset",
                "DEC",
                "amount",
                "2",
                "fee",
                "0.01",
                "address",
                ADDRESS,
                "status",
                "pending",
                "requested_at",
                "2026-01-31T12:00:00.123456Z");
    }
}
