package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests cancel-on-disconnect for logical connections over WebSocket. */
class CancelOnDisconnectTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(13);

    private static final long ACCOUNT = 13011;
    private static final String ORDER =
            "{\"symbol\":\"BTC13/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":7}";

    private static EdgeGateway gateway;
    private static RestClient rest;

    private final RestClient trader = rest.as(ACCOUNT);

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
        rest = SANDBOX.rest();
    }

    @AfterEach
    void cancelAll() {
        assertThat(trader.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
        // The logical connection ends shortly after its socket closes, and the next test must not see it.
        SANDBOX.awaitSeen();
        await().untilAsserted(() -> assertThat(
                        trader.get("/api/v1/account/risk").json().get("connections"))
                .isEmpty());
    }

    @Test
    void shouldCancelItsOrdersOnceTheGracePeriodIsOver() {
        final String watched;
        final String other = trader.post("/api/v1/orders", ORDER).text("order_id");
        try (WsClient socket = connect(gateway)) {
            final JsonNode opened = open(socket, "\"grace_ms\":300");
            assertThat(opened.get("cancel_on_disconnect").asBoolean()).isTrue();
            assertThat(opened.get("grace_ms").asInt()).isEqualTo(300);
            assertThat(opened.get("resumed").asBoolean()).isFalse();
            final String id = opened.get("connection_id").asText();
            watched = place(id).text("order_id");
            final JsonNode shown =
                    trader.get("/api/v1/account/risk").json().get("connections").get(0);
            assertThat(shown.get("connection_id").asText()).isEqualTo(id);
            assertThat(shown.get("state").asText()).isEqualTo("open");
        }
        awaitCancelled(trader, watched, "disconnect");
        assertThat(trader.get("/api/v1/orders/" + other).text("status")).isEqualTo("new");
        assertThat(trader.get("/api/v1/account/risk").json().get("connections")).isEmpty();
    }

    @Test
    @Slow
    void shouldNoticeAClientThatIsGoneThoughItsSocketIsOpen() {
        try (EdgeGateway watchful = SANDBOX.gateway(ctx -> ctx.limits.heartbeatInterval = Duration.ofSeconds(1));
                WsClient living = connect(watchful);
                WsClient lost = connect(watchful)) {
            open(living, "\"connection_id\":\"1\",\"grace_ms\":0");
            open(lost, "\"connection_id\":\"2\",\"grace_ms\":0");
            final RestClient client = SANDBOX.rest(watchful).as(ACCOUNT);
            final String kept = client.with("X-Connection-Id", "1")
                    .post("/api/v1/orders", ORDER)
                    .text("order_id");
            final String cancelled = client.with("X-Connection-Id", "2")
                    .post("/api/v1/orders", ORDER)
                    .text("order_id");

            lost.vanish();

            awaitCancelled(client, cancelled, "disconnect");
            assertThat(client.get("/api/v1/orders/" + kept).text("status")).isEqualTo("new");
            assertThat(living.isClosed()).isFalse();
        }
    }

    @Test
    void shouldResumeWithinTheGracePeriodAndSupersedeTheSessionBefore() {
        final String orderId;
        try (WsClient first = connect(gateway)) {
            open(first, "\"connection_id\":\"4711\",\"grace_ms\":20000");
            orderId = place("4711").text("order_id");
        }
        await().until(() -> "lost"
                .equals(trader.get("/api/v1/account/risk")
                        .json()
                        .at("/connections/0/state")
                        .asText()));
        try (WsClient second = connect(gateway);
                EdgeGateway elsewhere = SANDBOX.gateway(ctx -> {})) {
            assertThat(open(second, "\"connection_id\":4711,\"grace_ms\":20000")
                            .get("resumed")
                            .asBoolean())
                    .isTrue();
            second.send("{\"type\":\"subscribe\",\"channel\":\"account\"}");
            second.next("subscribed");
            try (WsClient third = connect(elsewhere)) {
                open(third, "\"connection_id\":4711,\"grace_ms\":0");
                final JsonNode change = second.next(
                        message -> "connection".equals(message.path("event").asText()));
                assertThat(change.at("/connection/state").asText()).isEqualTo("open");
                assertThat(change.at("/connection/connection_id").asText()).isEqualTo("4711");
                assertThat(second.next("error").get("code").asText()).isEqualTo("CONNECTION_SUPERSEDED");
                await().until(second::isClosed);
                assertThat(trader.get("/api/v1/orders/" + orderId).text("status"))
                        .isEqualTo("new");
            }
            // The third connection had no grace period.
            awaitCancelled(trader, orderId, "disconnect");
        }
    }

    @Test
    void shouldCancelAtOnceOnLogoutAndRefuseOrdersOfAConnectionThatIsNotOpen() {
        try (WsClient socket = connect(gateway)) {
            final String id =
                    open(socket, "\"grace_ms\":300000").get("connection_id").asText();
            final String orderId = place(id).text("order_id");
            socket.send("{\"type\":\"auth\",\"account\":\"" + ACCOUNT + "\"}");
            assertThat(socket.next("error").get("code").asText()).isEqualTo("ALREADY_CONNECTED");
            socket.send("{\"type\":\"logout\",\"id\":7}");
            final JsonNode response = socket.next("logged_out");
            assertThat(response.get("connection_id").asText()).isEqualTo(id);
            assertThat(response.get("id").asText()).isEqualTo("7");
            assertThat(trader.get("/api/v1/orders/" + orderId).text("cancel_reason"))
                    .isEqualTo("disconnect");

            final Response refused = place(id);
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.code()).isEqualTo("UNKNOWN_CONNECTION");
            assertThat(place("x").code()).isEqualTo("INVALID_CONNECTION_ID");
            socket.send("{\"type\":\"auth\",\"account\":\"" + ACCOUNT + "\",\"connection_id\":\"5\"}");
            assertThat(socket.next("error").get("code").asText()).isEqualTo("INVALID_FIELD");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"order", "bracket", "oco", "batch"})
    void shouldGiveARetryItsFirstOutcomeAfterTheConnectionHasClosed(final String kind) {
        final String path = "/api/v1/orders" + (kind.equals("oco") || kind.equals("batch") ? "/" + kind : "");
        final String body =
                switch (kind) {
                    case "bracket" -> ORDER.replace("}", ",\"stop_loss\":{\"stop_price\":5}}");
                    case "oco" -> ORDER.replace("\"type\":\"limit\"", "\"stop_price\":9");
                    case "batch" -> "{\"orders\":[" + ORDER.replace("{", "{\"op\":\"new\",") + "]}";
                    default -> ORDER;
                };
        try (WsClient socket = connect(gateway)) {
            final String id =
                    open(socket, "\"grace_ms\":0").get("connection_id").asText();
            final RestClient tied = trader.with("X-Connection-Id", id);
            final RestClient once = tied.with("Idempotency-Key", "closed-" + kind);
            final Response first = once.post(path, body);
            socket.send("{\"type\":\"logout\"}").next("logged_out");
            SANDBOX.awaitSeen();

            assertThat(once.post(path, body).json().findValuesAsText("order_id"))
                    .isNotEmpty()
                    .isEqualTo(first.json().findValuesAsText("order_id"));
            assertThat(tied.with("Idempotency-Key", "new-" + kind)
                            .post(path, body)
                            .code())
                    .isEqualTo("UNKNOWN_CONNECTION");
            assertThat(trader.get("/api/v1/orders?status=open").json().get("orders"))
                    .isEmpty();
        }
    }

    @Test
    void shouldKeepAStopThatWasPlacedOverTheSocketToOutlastIt() {
        try (WsClient socket = connect(gateway)) {
            open(socket, "\"grace_ms\":0");
            socket.send("""
                    {"type":"place","id":"stop","order":{"symbol":"BTC13/USD","side":"buy","type":"stop_limit",
                    "quantity":1,"price":9,"stop_price":9,"persistent":true,"keep_on_disconnect":true}}""");
            final JsonNode placed =
                    socket.next(message -> message.path("id").asText().equals("stop"));
            socket.send("{\"type\":\"logout\"}").next("logged_out");
            SANDBOX.awaitSeen();

            final Response stop =
                    trader.get("/api/v1/orders/" + placed.at("/result/order_id").asText());
            assertThat(stop.text("status")).as(placed.toString()).isEqualTo("new");
            assertThat(stop.text("persistent")).isEqualTo("true");
        }
    }

    static WsClient connect(final EdgeGateway to) {
        final WsClient client = WsClient.connect(to.webSocketPort());
        client.next("welcome");
        return client;
    }

    private static JsonNode open(final WsClient socket, final String fields) {
        return open(socket, ACCOUNT, fields);
    }

    static JsonNode open(final WsClient socket, final long account, final String fields) {
        return socket.send("{\"type\":\"auth\",\"account\":\"" + account + "\",\"cancel_on_disconnect\":true," + fields
                        + "}")
                .next("authenticated");
    }

    private Response place(final String connectionId) {
        return trader.with("X-Connection-Id", connectionId).post("/api/v1/orders", ORDER);
    }

    static void awaitCancelled(final RestClient client, final String orderId, final String reason) {
        await().until(() ->
                reason.equals(client.get("/api/v1/orders/" + orderId).text("cancel_reason")));
    }
}
