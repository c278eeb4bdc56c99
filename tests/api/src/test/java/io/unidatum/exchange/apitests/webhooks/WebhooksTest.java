package io.unidatum.exchange.apitests.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.apitests.fixtures.WebhookReceiver;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.runtime.postgres.Sql;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.testing.Needs;
import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.Tool;
import io.unidatum.exchange.webhooks.SenderContext;
import io.unidatum.exchange.webhooks.WebhookSender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests webhook delivery end to end, with a cluster, PostgreSQL, a gateway and two senders. */
class WebhooksTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(56);

    private static final String PATH = "/api/v1/account/webhooks";
    private static final String SECRET = "0123456789abcdef".repeat(2);
    private static final String ADDRESS = "DEC4dc74d361ff245706ca27106e0e28e8ef3da2dbd";
    private static final int DEC56 = 561;
    private static final long ONE = 100_000_000L;

    private static EdgeGateway gateway;
    private static RestClient rest;
    private static List<WebhookSender> senders;

    /** Each test takes one of the sandbox's accounts, apart from the first, which is their common counterparty. */
    private static long nextAccount = SANDBOX.firstAccount() + 1;

    private final long account = nextAccount++;
    private final RestClient customer = rest.as(account);
    private final RestClient other = rest.as(SANDBOX.firstAccount());
    private WebhookReceiver receiver;

    @BeforeAll
    static void start() throws IOException {
        gateway = gateway(true);
        rest = SANDBOX.rest(gateway);
        startSenders();
    }

    @AfterAll
    static void stop() {
        CloseHelper.quietCloseAll(senders);
    }

    @BeforeEach
    void listen() throws IOException {
        receiver = new WebhookReceiver();
        // Wait for the account's initial deposits to be written, so that they do not trigger webhooks.
        SANDBOX.books()
                .awaitWritten(customer.get("/api/v1/account/balance")
                        .json()
                        .path("sequence")
                        .asLong());
    }

    /** Deletes the webhooks before closing the receiver, whose port another program may reuse. */
    @AfterEach
    void forget() {
        customer.get(PATH).json().path("webhooks").forEach(webhook -> customer.delete(path(webhook)));
        receiver.close();
    }

    @Test
    void shouldDeliverFillsDepositsAndWithdrawalsInOrderInRestFormat() throws Exception {
        final JsonNode webhook = register("");
        SANDBOX.exchange().operate(TestCommands.withdrawalRules(DEC56, 0, 1));
        customer.post("/api/v1/orders", """
                {"symbol":"DEC56/USD","side":"sell","type":"limit","quantity":1,"price":10,
                "client_order_id":"mine"}""");
        other.order("buy", "1", "10");
        deposit(7);
        final long paid = withdraw();
        other.order("sell", "2", "10");
        customer.order("buy", "2", "10");
        SANDBOX.exchange().operate(end(paid, WithdrawalState.COMPLETED));
        SANDBOX.exchange().operate(end(withdraw(), WithdrawalState.FAILED));

        assertThat(receiver.awaitFields(7, "/type"))
                .containsExactly("fill", "deposit", "withdrawal", "fill", "withdrawal", "withdrawal", "withdrawal");
        assertThat(receiver.awaitFields(7, "/data/status"))
                .containsExactly("", "credited", "pending", "", "completed", "pending", "failed");
        final JsonNode fills = customer.get("/api/v1/account/fills").json().path("fills");
        assertThat(data(0)).isEqualTo(((ObjectNode) fills.get(1)).put("client_order_id", "mine"));
        assertThat(data(3)).isEqualTo(((ObjectNode) fills.get(0)).putNull("client_order_id"));
        assertThat(data(1).path("amount").asText()).isEqualTo("7");
        assertThat(data(2).path("ended_at").isNull()).isTrue();
        assertThat(data(4).path("address").asText()).isEqualTo(ADDRESS);
        assertThat(data(4).path("transaction_id").asText()).hasSize(64);
        assertThat(data(6).path("reason").asText()).isEqualTo("test");
        final String anotherSecret = register("").path("secret").asText();
        for (final WebhookReceiver.Message message : receiver.messages) {
            message.verify(webhook.path("secret").asText());
            assertThatThrownBy(() -> message.verify(anotherSecret)).isInstanceOf(WebhookVerificationException.class);
        }
    }

    @Test
    @Slow
    void shouldReportTransfersBothWaysOnlyIfAskedTo() throws IOException {
        final long desk = customer.post("/api/v1/account/sub-accounts", "{\"name\":\"Desk\"}")
                .json()
                .path("account")
                .asLong();
        final JsonNode webhook = register(",\"events\":[\"transfer\",\"deposit\"]");
        try (WebhookReceiver byDefault = new WebhookReceiver()) {
            customer.post(PATH, body(byDefault, ""));
            final long out = transfer(account, desk, 5);
            deposit(7);
            final long in = transfer(desk, account, 2);
            deposit(8);

            assertThat(amounts(4)).containsExactly("5", "7", "2", "8");
            assertThat(receiver.awaitFields(4, "/type")).containsExactly("transfer", "deposit", "transfer", "deposit");
            assertThat(customer.get("/api/v1/account/transfers").json().path("transfers"))
                    .containsExactly(data(2), data(0));
            assertThat(byDefault.awaitFields(2, "/type")).containsExactly("deposit", "deposit");
            assertThat(receiver.messages.get(0).json().path("sequence").asLong())
                    .isEqualTo(out);

            // The credit follows the debit, so it has the next sequence.
            customer.post(path(webhook) + "/replay", "{\"from_sequence\":" + (in + 1) + "}");
            assertThat(amounts(6)).endsWith("8", "2", "8");
        }
    }

    @Test
    @Slow
    void shouldPreserveTheOrderOverSeveralPagesAndSendOnlySubscribedEvents() {
        final JsonNode webhook = register(",\"events\":[\"fill\"]");
        customer.post(path(webhook) + "/pause", null);
        deposit(1);
        other.order("sell", "55", "10");
        IntStream.range(0, 55).forEach(i -> customer.order("buy", "1", "10"));
        customer.order("sell", "55", "10");
        IntStream.range(0, 55).forEach(i -> other.order("buy", "1", "10"));
        final List<String> trades =
                customer.get("/api/v1/account/fills?after=0&limit=200").json().findValuesAsText("trade_id");
        assertThat(trades).hasSize(110);
        assertThat(receiver.messages).isEmpty();

        customer.post(path(webhook) + "/resume", null);

        assertThat(receiver.awaitFields(110, "/data/trade_id")).isEqualTo(trades);
    }

    @Test
    @Slow
    void shouldLoseNothingAndKeepTheOrderWhenASenderIsKilledInADelivery(@TempDir final Path folder) throws Exception {
        CloseHelper.closeAll(senders);
        receiver.status = nth -> nth == 3 ? WebhookReceiver.HOLD : 204;
        final JsonNode webhook = register("");
        deposit(1, 2, 3, 4, 5);
        final Process doomed = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx128m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WebhooksTest.class.getName(),
                        Integer.toString(gateway.restPort()))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("sender.log").toFile())
                .start();
        try {
            assertThat(amounts(3)).containsExactly("1", "2", "3");
        } finally {
            doomed.destroyForcibly().waitFor();
            startSenders();
        }

        final long lostLease = update("leased_until = now()", webhook);

        assertThat(amounts(6)).containsExactly("1", "2", "3", "3", "4", "5");
        assertThat(receiver.messages.get(3).id())
                .isEqualTo(receiver.messages.get(2).id());
        final Response late = rest.with("Authorization", "Bearer " + SECRET)
                .post(
                        "/webhook-sender/report",
                        "{\"webhook_id\":%s,\"lease\":%d,\"delivered\":\"evt_999999\",\"position\":999999}"
                                .formatted(webhook.path("webhook_id").asText(), lostLease));
        assertThat(late.text("leased")).isEqualTo("false");
        deposit(6);
        assertThat(amounts(7)).endsWith("5", "6");
    }

    @Test
    @Slow
    void shouldCountALateReportUnlessTheEndpointWasTakenOver() throws Exception {
        CloseHelper.closeAll(senders);
        try {
            final JsonNode webhook = register("");
            deposit(1, 2);
            final JsonNode first = claim();
            update("leased_until = now()", webhook);
            assertThat(reportFirstMessage(first)).isTrue();

            final JsonNode second = claim();
            update("leased_until = now()", webhook);
            final JsonNode third = claim();

            assertThat(reportFirstMessage(second)).isFalse();
            assertThat(third.at("/messages/0/id").asText())
                    .isEqualTo(second.at("/messages/0/id").asText())
                    .isNotEqualTo(first.at("/messages/0/id").asText());
        } finally {
            startSenders();
        }
    }

    private static JsonNode claim() {
        return await().until(() -> postAsSender("claim", "{}").at("/leases/0"), JsonNode::isObject);
    }

    /** Reports a delivery, and returns whether the lease is still held. */
    private static boolean reportFirstMessage(final JsonNode lease) {
        final JsonNode message = lease.at("/messages/0");
        final String report = "{\"webhook_id\":%s,\"lease\":%s,\"delivered\":%s,\"position\":%s}"
                .formatted(lease.get("webhook_id"), lease.get("lease"), message.get("id"), message.get("position"));
        return postAsSender("report", report).required("leased").asBoolean();
    }

    private static JsonNode postAsSender(final String action, final String body) {
        return rest.with("Authorization", "Bearer " + SECRET)
                .post("/webhook-sender/" + action, body)
                .json();
    }

    /** Runs a sender in a separate process, so that a test can kill it. */
    public static void main(final String[] args) throws IOException {
        sender(Integer.parseInt(args[0]), 0);
        System.in.read();
        System.exit(0);
    }

    @Test
    @Slow
    void shouldServeOthersWhileOneIsSlowAndReplayAfterTheMessageInFlight() throws IOException {
        receiver.status = nth -> nth == 2 ? WebhookReceiver.HOLD : 204;
        final JsonNode webhook = register("");
        deposit(1, 2, 3);
        final String first = receiver.awaitFields(2, "/sequence").get(0);
        try (WebhookReceiver quick = new WebhookReceiver()) {
            final JsonNode second = customer.post(PATH, body(quick, ",\"from_sequence\":" + first))
                    .json();
            assertThat(quick.awaitFields(3, "/data/amount")).containsExactly("1", "2", "3");
            customer.delete(path(second));
        }

        customer.post(path(webhook) + "/replay", "{\"from_sequence\":" + first + "}");
        receiver.answerHeld();

        assertThat(amounts(5)).containsExactly("1", "2", "1", "2", "3");
        assertThat(receiver.messages.get(2).id())
                .isEqualTo(receiver.messages.get(0).id());
    }

    @Test
    @Slow
    void shouldRetryThenDisableVisiblyAndResumeWhereItStopped() throws SQLException {
        receiver.status = nth -> 500;
        final JsonNode webhook = register("");
        deposit(1, 2);
        final JsonNode failing = awaitState(state -> state.path("failures").asInt() > 0);
        assertThat(failing.path("last_error").asText()).isEqualTo("HTTP 500");
        assertThat(failing.path("next_attempt_at").asText())
                .isGreaterThan(failing.path("last_error_at").asText());

        update("failures = 79, due_at = now()", webhook);
        awaitState(state -> state.path("status").asText().equals("disabled"));
        final int attempts = receiver.messages.size();
        assertThat(amounts(2)).containsOnly("1");
        receiver.status = nth -> 204;
        customer.post(path(webhook) + "/resume", null);

        assertThat(amounts(attempts + 2).subList(attempts, attempts + 2)).containsExactly("1", "2");
    }

    @Test
    @Slow
    void shouldWaitAsLongAsTheReceiverAsksUpToADay() throws SQLException {
        receiver.status = nth -> 429;
        receiver.responseHeaders = Map.of("Retry-After", List.of("7200"));
        final JsonNode webhook = register("");
        deposit(1);
        assertThat(delayAfterFailure(1)).hasHours(2);

        receiver.responseHeaders = Map.of("Retry-After", List.of("999999999999999999"));
        update("due_at = now()", webhook);
        assertThat(delayAfterFailure(2)).hasDays(1);
    }

    private Duration delayAfterFailure(final int failures) {
        final JsonNode state = awaitState(now -> now.path("failures").asInt() == failures);
        return Duration.between(
                Instant.parse(state.path("last_error_at").asText()),
                Instant.parse(state.path("next_attempt_at").asText()));
    }

    @Test
    @Needs(Tool.PYTHON)
    void shouldPassTheManualsCheckWhateverTheCaseOfTheHeaders() throws Exception {
        final JsonNode webhook = register("");
        customer.post(path(webhook) + "/test", null);
        receiver.awaitFields(1, "/type");
        final WebhookReceiver.Message message = receiver.messages.get(0);
        final String check = Files.readString(Repository.file("docs/developers/webhooks.md"))
                .split("```python")[1]
                .split("```")[0];
        final String calls = """
                import json, sys
                secret, body = sys.argv[1], sys.argv[2].encode()
                headers = {name.title(): values[0] for name, values in json.loads(sys.argv[3]).items()}
                print(is_genuine(secret, headers, body), is_genuine(secret, headers, b""), is_genuine(secret, {}, body))
                """;

        final Process python = new ProcessBuilder(
                        Tool.PYTHON.path().toString(),
                        "-c",
                        check + calls,
                        webhook.path("secret").asText(),
                        message.body(),
                        new ObjectMapper().writeValueAsString(message.headers()))
                .redirectErrorStream(true)
                .start();

        assertThat(python.getInputStream()).hasContent("True False False");
    }

    @Test
    void shouldSendOneTestAndStopAtOnceWhenTheEndpointIsGone() {
        receiver.status = nth -> nth == 1 ? 204 : 410;
        customer.post(path(register("")) + "/test", null);
        deposit(1);

        final JsonNode state = awaitState(now -> now.path("status").asText().equals("disabled"));

        assertThat(receiver.awaitFields(2, "/type")).containsExactly("test", "deposit");
        assertThat(state.path("last_error").asText()).isEqualTo("HTTP 410");
        assertThat(state.has("secret")).isFalse();
    }

    @Test
    @Slow
    void shouldEndWithItsApiKeyAndContinueWithAnother() {
        final long reading = SANDBOX.exchange().createApiKey(account, false, true);
        final long next = SANDBOX.exchange().createApiKey(account, true, true);
        final long key = SANDBOX.exchange().createApiKey(account, true, true);
        assertThat(rest.signed(reading, "POST", PATH, body(receiver, ""), null).code())
                .isEqualTo("NOT_PERMITTED");
        final JsonNode webhook =
                rest.signed(key, "POST", PATH, body(receiver, ""), "once").json();
        assertThat(rest.signed(key, "POST", PATH, body(receiver, ""), "once").text("secret"))
                .isEqualTo(webhook.path("secret").asText());

        SANDBOX.exchange().setApiKey(account, key, 1, true, false);
        await().until(() -> rest.signed(key, "GET", PATH, null, null).status() == 401);
        deposit(1);

        assertThat(awaitState(state -> state.path("status").asText().equals("disabled"))
                        .path("last_error")
                        .asText())
                .contains("API key");
        assertThat(receiver.messages).isEmpty();
        rest.signed(next, "POST", path(webhook) + "/resume", null, null);
        assertThat(amounts(1)).containsExactly("1");
    }

    @Test
    void shouldExplainAnInvalidRequest() {
        assertThat(customer.post(PATH, "{\"url\":\"http://hooks.example.test\"}")
                        .code())
                .isEqualTo("INVALID_WEBHOOK_URL");
        assertThat(customer.post(PATH, "{}").code()).isEqualTo("MISSING_FIELD");
        assertThat(customer.post(PATH, body(receiver, ",\"events\":[\"fills\"]"))
                        .code())
                .isEqualTo("INVALID_FIELD");
        final JsonNode webhook = register(",\"from_sequence\":999999999");
        assertThat(webhook.path("next_sequence").asLong()).isLessThan(999_999);
        assertThat(customer.post(path(webhook) + "/replay", "{}").code()).isEqualTo("MISSING_FIELD");
        assertThat(rest.as(account + 1).delete(path(webhook)).code()).isEqualTo("UNKNOWN_WEBHOOK");
        IntStream.range(1, 5).forEach(i -> register(""));
        assertThat(customer.post(PATH, body(receiver, "")).code()).isEqualTo("TOO_MANY_WEBHOOKS");
        assertThat(customer.post("/webhook-sender/claim", "{}").status()).isEqualTo(401);
        assertThat(rest.with("Authorization", "Bearer x")
                        .post("/webhook-sender/report", "{}")
                        .status())
                .isEqualTo(401);
    }

    @Test
    @Slow
    void shouldRefuseLocalhostInProduction() throws IOException {
        final long key = SANDBOX.exchange().createApiKey(account, true, true);
        final int statusPort = FreePorts.basePort(1);
        try (EdgeGateway production = gateway(false);
                WebhookSender sender = sender(production.restPort(), statusPort)) {
            final RestClient client = SANDBOX.rest(production);
            assertThat(client.signed(key, "POST", PATH, body(receiver, ""), null)
                            .code())
                    .isEqualTo("INVALID_WEBHOOK_URL");
            await().until(() -> sender.health().toMap().toString().contains("for development only"));
            assertThat(new RestClient(statusPort).get("/metrics").http().body())
                    .containsPattern("exchange_webhooks_up\\{.*} 0");
        }
    }

    private static EdgeGateway gateway(final boolean isDevelopment) {
        return SANDBOX.gateway(ctx -> {
            ctx.testAccounts = isDevelopment;
            SANDBOX.books().configure(ctx);
            StandInAdapter.configure(ctx);
            ctx.webhookSecret = SECRET;
        });
    }

    private static void startSenders() throws IOException {
        senders = List.of(sender(gateway.restPort(), 0), sender(gateway.restPort(), 0));
        await().until(() ->
                senders.stream().allMatch(sender -> sender.health().toMap().containsValue("UP")));
    }

    private static WebhookSender sender(final int gatewayPort, final int statusPort) throws IOException {
        final SenderContext ctx = new SenderContext();
        ctx.gatewayUrl = URI.create("http://127.0.0.1:" + gatewayPort);
        ctx.secret = SECRET;
        ctx.port = statusPort;
        ctx.allowsLocalhost = true;
        ctx.timeout = Duration.ofSeconds(20);
        ctx.resolver = host -> {
            if (!host.equals("127.0.0.1")) {
                throw new UnknownHostException(host);
            }
            return InetAddress.getAllByName(host);
        };
        return WebhookSender.launch(ctx);
    }

    private JsonNode register(final String moreFields) {
        final Response response = customer.post(PATH, body(receiver, moreFields));
        assertThat(response.status()).as(response.json().toString()).isEqualTo(201);
        return response.json();
    }

    private static String body(final WebhookReceiver to, final String moreFields) {
        return "{\"url\":\"" + to.url() + "\"" + moreFields + "}";
    }

    private static String path(final JsonNode webhook) {
        return PATH + "/" + webhook.path("webhook_id").asText();
    }

    private JsonNode awaitState(final Predicate<JsonNode> condition) {
        return await().until(() -> customer.get(PATH).json().at("/webhooks/0"), condition);
    }

    private void deposit(final int... amounts) {
        for (final int amount : amounts) {
            SANDBOX.exchange().operate(TestCommands.deposit(account, DEC56, amount * ONE));
        }
    }

    private long transfer(final long from, final long to, final int amount) {
        final Response response = customer.post(
                "/api/v1/account/transfers",
                "{\"from_account\":\"%d\",\"to_account\":\"%d\",\"asset\":\"DEC56\",\"amount\":%d}"
                        .formatted(from, to, amount));
        assertThat(response.code()).isEmpty();
        return response.json().path("transfer_id").asLong();
    }

    private long withdraw() {
        final Response response = customer.post(
                "/api/v1/account/withdrawals", "{\"asset\":\"DEC56\",\"amount\":1,\"address\":\"" + ADDRESS + "\"}");
        assertThat(response.code()).isEmpty();
        return response.json().path("withdrawal_id").asLong();
    }

    private TestCommands.Command end(final long withdrawalId, final WithdrawalState state) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
        final CommandEncoder command = new CommandEncoder(buffer, 0)
                .requestId(account, withdrawalId)
                .account(account)
                .validUntil(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 25_000));
        command.endWithdrawal()
                .withdrawalId(withdrawalId)
                .networkFee(0)
                .state(state)
                .reason("test")
                .transactionId()
                .w0(state == WithdrawalState.COMPLETED ? 1 : 0);
        return new TestCommands.Command(new UnsafeBuffer(buffer, 0, command.length()), account, withdrawalId);
    }

    private List<String> amounts(final int count) {
        return receiver.awaitFields(count, "/data/amount");
    }

    private JsonNode data(final int index) {
        return receiver.messages.get(index).json().path("data");
    }

    /** Updates a webhook's row to simulate the passage of time, and returns the number of its last lease. */
    private static long update(final String columns, final JsonNode webhook) throws SQLException {
        try (Connection connection = DriverManager.getConnection(SANDBOX.books().postgresUrl())) {
            return Sql.number(
                    connection,
                    "UPDATE webhooks.endpoint SET " + columns + " WHERE webhook_id = ? RETURNING lease",
                    webhook.path("webhook_id").asLong());
        }
    }
}
