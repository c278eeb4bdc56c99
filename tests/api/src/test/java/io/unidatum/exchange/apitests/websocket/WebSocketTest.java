package io.unidatum.exchange.apitests.websocket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Market data and private streams over real sockets, fed by a real md-publisher and a real cluster. */
class WebSocketTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(33);

    private static final String SYMBOL = "ETH33/USD";

    private static EdgeGateway gateway;
    private static RestClient rest;
    private static long apiKey;

    @BeforeAll
    static void start() {
        apiKey = SANDBOX.exchange().createApiKey(33010, true, true);
        gateway = SANDBOX.gateway(ctx -> {
            ctx.limits.heartbeatInterval = Duration.ofMillis(500);
            ctx.limits.maxSubscriptionsPerConnection = 6;
        });
        rest = SANDBOX.rest(gateway);
    }

    @AfterEach
    void cancelAll() {
        for (int account = 33008; account <= 33010; account++) {
            assertThat(rest.as(account).delete("/api/v1/orders?all=true").status())
                    .isEqualTo(200);
        }
    }

    @Test
    void shouldWelcomeThenSendSnapshotThenSubscribedThenUpdates() {
        order(33008, "sell", "1", "2100");
        awaitBook("asks", "2100");
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            final JsonNode welcome = client.next();
            assertThat(welcome.get("type").asText()).isEqualTo("welcome");
            assertThat(welcome.get("symbols")).extracting(JsonNode::asText).isEqualTo(Sandbox.allSymbols());
            assertThat(welcome.get("development_mode").asBoolean()).isTrue();

            client.send("{\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"ETH33/USD\",\"depth\":20}");

            final JsonNode snapshot = client.next();
            assertThat(snapshot.get("type").asText()).isEqualTo("orderbook");
            assertThat(snapshot.get("snapshot").asBoolean()).isTrue();
            assertThat(snapshot.get("symbol").asText()).isEqualTo(SYMBOL);
            assertThat(snapshot.get("asks").toString()).isEqualTo("[[\"2100\",\"1\"]]");
            final JsonNode subscribed = client.next();
            assertThat(subscribed.toString())
                    .isEqualTo("{\"type\":\"subscribed\",\"channel\":\"orderbook\",\"symbol\":\"ETH33/USD\","
                            + "\"depth\":20}");

            order(33008, "sell", "2", "2099.5");

            final JsonNode update = client.next();
            assertThat(update.get("snapshot").asBoolean()).isFalse();
            assertThat(update.get("previous_sequence")).isEqualTo(snapshot.get("sequence"));
            assertThat(update.get("sequence").asLong())
                    .isGreaterThan(snapshot.get("sequence").asLong());
            assertThat(update.get("asks").toString()).isEqualTo("[[\"2099.5\",\"2\"]]");
            assertThat(update.get("bids")).isEmpty();

            client.send("{\"action\":\"unsubscribe\",\"channel\":\"orderbook\",\"symbols\":[\"ETH33-USD\"]}");
            assertThat(client.next("unsubscribed").get("symbol").asText()).isEqualTo(SYMBOL);
        }
    }

    @Test
    @Slow
    void shouldKeepAClientsBookEqualToTheRestBookWithoutAGap() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"ETH33/USD\",\"depth\":5}");
            final FollowedBook book = new FollowedBook();
            book.applyChecked(client.next("orderbook"));
            final Random random = new Random(7);
            for (int i = 0; i < 120; i++) {
                final boolean buy = random.nextBoolean();
                final int price = 1990 + random.nextInt(20);
                order(buy ? 33008 : 33009, buy ? "buy" : "sell", Integer.toString(1 + random.nextInt(3)), price + "");
            }
            await().untilAsserted(() -> {
                final JsonNode expected =
                        rest.get("/api/v1/market/ETH33-USD/orderbook?depth=5").json();
                while (book.sequence() < expected.get("sequence").asLong()) {
                    book.applyChecked(client.next("orderbook"));
                }
                assertThat(book.sequence()).isEqualTo(expected.get("sequence").asLong());
                assertThat(book).hasToString(FollowedBook.describe(expected));
            });
        }
    }

    @Test
    void shouldSendTradesAndTickersOfManySymbols() {
        // Once this order is in the book, the feed has also delivered the trades of earlier tests.
        order(33008, "sell", "1", "2050");
        awaitBook("asks", "2050");
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"action\":\"subscribe\",\"channel\":\"trades\",\"symbols\":[\"ETH33/USD\",\"BTC33-USD\"],"
                    + "\"id\":\"a\"}");
            assertThat(client.next("trades").get("snapshot").asBoolean()).isTrue();
            assertThat(client.next("subscribed").get("symbol").asText()).isEqualTo(SYMBOL);
            assertThat(client.next("subscribed").get("symbol").asText()).isEqualTo("BTC33/USD");
            client.send("{\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"ETH33/USD\"}");
            assertThat(client.next("ticker").get("snapshot").asBoolean()).isTrue();
            client.next("subscribed");

            order(33009, "buy", "1", "2050");

            // Trades come from the journal and tickers from the publisher, so either may arrive first.
            final List<JsonNode> updates = client.nextInAnyOrder(
                    message -> "trades".equals(message.path("type").asText()),
                    message -> "ticker".equals(message.path("type").asText())
                            && "2050".equals(message.path("last_price").asText()));
            final JsonNode trades = updates.get(0);
            assertThat(trades.get("snapshot").asBoolean()).isFalse();
            assertThat(trades.get("trades").get(0).get("price").asText()).isEqualTo("2050");
            assertThat(trades.get("trades").get(0).get("side").asText()).isEqualTo("buy");
            assertThat(trades.get("sequence").asLong()).isPositive();
            final JsonNode ticker = updates.get(1);
            assertThat(ticker.get("symbol").asText()).isEqualTo(SYMBOL);
        }
    }

    @Test
    void shouldStreamAnAccountsOwnEventsAfterItsSnapshot() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"auth\",\"account\":\"33009\"}");
            assertThat(client.next("authenticated").get("account").asText()).isEqualTo("33009");
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\"}");
            final JsonNode snapshot = client.next("account");
            assertThat(snapshot.get("snapshot").asBoolean()).isTrue();
            assertThat(snapshot.get("balances")).hasSize(4);
            assertThat(client.next().get("type").asText()).isEqualTo("subscribed");

            final JsonNode placed = order(33009, "buy", "2", "1500");
            order(33008, "sell", "1", "1500");

            final String id = placed.get("order_id").asText();
            final JsonNode accepted = client.next(message -> event(message, "order"));
            assertThat(accepted.get("order").get("order_id").asText()).isEqualTo(id);
            assertThat(accepted.get("order").get("status").asText()).isEqualTo("new");
            final JsonNode fill = client.next(message -> event(message, "fill"));
            assertThat(fill.get("fill").get("order_id").asText()).isEqualTo(id);
            assertThat(fill.get("fill").get("role").asText()).isEqualTo("maker");
            assertThat(fill.get("sequence").asLong())
                    .isGreaterThan(snapshot.get("sequence").asLong());
            final JsonNode filled = client.next(message -> event(message, "order"));
            assertThat(filled.get("order").get("status").asText()).isEqualTo("partially_filled");
            client.send("{\"type\":\"unsubscribe\",\"channel\":\"account\"}");
            client.next("unsubscribed");
        }
    }

    @Test
    @Slow
    void shouldSendSnapshotsThatEveryLibraryTakes() {
        final int count = 2_304;
        final String order =
                "{\"symbol\":\"ETH33/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":1}";
        final String batch = "{\"orders\":[" + String.join(",", Collections.nCopies(64, order)) + "]}";
        for (int i = 0; i < count; i += 64) {
            assertThat(rest.as(33010).post("/api/v1/orders/batch", batch).status())
                    .isEqualTo(200);
        }
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33010\"}");
            final JsonNode snapshot = client.next("account");
            assertThat(snapshot.toString().length()).isLessThan(1 << 20);
            final int more = snapshot.get("more_orders").asInt();
            assertThat(snapshot.get("orders").size() + more).isEqualTo(count);
            for (int i = 0; i < more; i++) {
                assertThat(client.next().at("/order/status").asText()).isEqualTo("new");
            }
            assertThat(client.next().get("type").asText()).isEqualTo("subscribed");
        }
        assertThat(rest.as(33010).post("/api/v1/orders", order).status()).isEqualTo(201);
        assertResumesWithinASnapshot(33010, count + 1);
        rest.as(33010).delete("/api/v1/orders?all=true");
    }

    private void assertResumesWithinASnapshot(final long account, final int openOrders) {
        final String subscribe = "{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"" + account + "\"";
        final JsonNode snapshot;
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send(subscribe + "}");
            snapshot = client.next("account");
        }
        final Set<String> known = new HashSet<>(snapshot.get("orders").findValuesAsText("order_id"));
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send(subscribe + ",\"from_sequence\":" + snapshot.get("sequence") + "}");
            client.next("subscribed");
            rest.as(account).delete("/api/v1/orders/" + known.iterator().next());
            JsonNode order;
            do {
                order = client.next(message -> event(message, "order")).get("order");
                known.add(order.get("order_id").asText());
            } while (!"cancelled".equals(order.get("status").asText()));
        }
        assertThat(known.size()).isEqualTo(openOrders);
    }

    @Test
    void shouldNotWaitForASequenceBeyondTheJournal() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33009\",\"from_sequence\":"
                    + (1L << 52) + "}");
            assertThat(client.next("error").get("code").asText()).isEqualTo("CANNOT_RESUME");
        }
    }

    @Test
    void shouldResumeAnAccountsEventsWhereTheyWereCut() {
        final long cut;
        final String id;
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33009\"}");
            client.next("subscribed");
            id = order(33009, "buy", "2", "1400").get("order_id").asText();
            cut = client.next(message -> event(message, "order"))
                    .get("sequence")
                    .asLong();
        }
        order(33008, "sell", "1", "1400");
        final long missed = rest.as(33009)
                .delete("/api/v1/orders/" + id)
                .json()
                .get("sequence")
                .asLong();
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33009\",\"from_sequence\":" + cut
                    + "}");
            assertThat(client.next("subscribed").get("resumed").asBoolean()).isTrue();
            final JsonNode again = client.next();
            assertThat(again.get("sequence").asLong()).isEqualTo(cut);
            assertThat(client.next(message -> event(message, "fill"))
                            .at("/fill/order_id")
                            .asText())
                    .isEqualTo(id);
            final JsonNode cancelled = client.next(
                    message -> "cancelled".equals(message.at("/order/status").asText()));
            assertThat(cancelled.get("sequence").asLong()).isEqualTo(missed);
            order(33009, "buy", "1", "1401");
            client.next(message -> "1401".equals(message.at("/order/price").asText()));
        }
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33009\",\"from_sequence\":1}");
            final JsonNode refused = client.next("error");
            assertThat(refused.get("code").asText()).isEqualTo("CANNOT_RESUME");
            assertThat(refused.get("message").asText()).contains("subscribe without from_sequence");
        }
    }

    @Test
    void shouldAuthenticateByASignatureOverTheConnectionsId() {
        try (EdgeGateway strict = SANDBOX.gateway(ctx -> ctx.testAccounts = false);
                WsClient client = WsClient.connect(strict.webSocketPort())) {
            final String id = client.next("welcome").get("connection_id").asText();

            client.send("{\"type\":\"subscribe\",\"channel\":\"account\"}");
            assertThat(client.next("error").get("code").asText()).isEqualTo("MISSING_CREDENTIALS");
            client.send(auth("another-connection"));
            assertThat(client.next("error").get("code").asText()).isEqualTo("INVALID_SIGNATURE");
            client.send(auth(id));
            assertThat(client.next("authenticated").get("account").asText()).isEqualTo("33010");
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\"}");
            assertThat(client.next("account").get("account").asText()).isEqualTo("33010");
        }
    }

    @Test
    void shouldAnswerPingsHeartbeatsAndMistakes() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            assertThat(client.next("welcome").get("heartbeat_seconds").asDouble())
                    .isEqualTo(0.5);
            assertThat(client.next(message ->
                                    "heartbeat".equals(message.path("type").asText()))
                            .has("time"))
                    .isTrue();
            assertThat(client.send("{\"type\":\"ping\",\"id\":7}")
                            .next("pong")
                            .get("id")
                            .intValue())
                    .isEqualTo(7);
            client.send("{\"type\":\"heartbeat\",\"id\":\"h\"}");
            client.next(message -> "h".equals(message.path("id").asText()));
            expectError(client, "MALFORMED_JSON", "{oops");
            expectError(client, "MALFORMED_JSON", "[1,2]");
            expectError(client, "MISSING_TYPE", "{}");
            expectError(client, "UNKNOWN_TYPE", "{\"type\":\"dance\"}");
            expectError(client, "MISSING_CHANNEL", "{\"type\":\"subscribe\"}");
            assertThat(expectError(client, "UNKNOWN_CHANNEL", "{\"type\":\"subscribe\",\"channel\":\"gossip\"}"))
                    .contains("level3_complete");
            expectError(client, "MISSING_SYMBOL", "{\"type\":\"subscribe\",\"channel\":\"ticker\"}");
            expectError(client, "UNKNOWN_SYMBOL", "{\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"A/B\"}");
            expectError(
                    client,
                    "INVALID_DEPTH",
                    "{\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"ETH33/USD\",\"depth\":0}");
            expectError(
                    client,
                    "TOO_MANY_SUBSCRIPTIONS",
                    "{\"type\":\"subscribe\",\"channels\":[\"ticker\",\"trades\"],"
                            + "\"symbols\":[\"ETH33/USD\",\"BTC33/USD\",\"DEC33/USD\",\"DEC33/BTC33\"]}");
            assertThat(client.send("{\"type\":\"ping\"}").next("pong").has("time"))
                    .isTrue();
        }
    }

    @Test
    void shouldEchoIdInEachResponseAndError() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.next("welcome");
            for (final String id : new String[] {"7", "\"7\"", "123456789012345678901234567890", "\"\""}) {
                for (final String message : new String[] {
                    "\"type\":\"subscribe\",\"channel\":\"orderbook\",\"symbol\":\"ETH33/USD\"",
                    "\"type\":\"subscribe\",\"channel\":\"trades\",\"symbol\":\"ETH33/USD\"",
                    "\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"ETH33/USD\"",
                    "\"type\":\"subscribe\",\"channel\":\"account\"",
                    "\"type\":\"unsubscribe\",\"channel\":\"account\"",
                    "\"type\":\"unsubscribe\",\"channel\":\"ticker\",\"symbol\":\"ETH33/USD\"",
                    "\"type\":\"auth\",\"account\":\"33009\"",
                    "\"type\":\"logout\"",
                    "\"type\":\"ping\"",
                    "\"type\":\"heartbeat\"",
                    "\"type\":\"subscribe\",\"channel\":\"tickers\",\"symbol\":\"ETH33/USD\"",
                    "\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"DOGE/USD\"",
                    "\"type\":\"subscribe\",\"channel\":\"ticker\"",
                    "\"type\":\"dance\"",
                    "\"price\":1"
                }) {
                    client.send("{" + message + ",\"id\":" + id + "}");
                    assertThat(client.next(response -> response.has("id"))
                                    .get("id")
                                    .toString())
                            .as(message)
                            .isEqualTo(id);
                }
            }
        }
    }

    @Test
    void shouldSubscribeEitherToEveryRequestedChannelOrNone() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.next("welcome");
            client.send("{\"type\":\"subscribe\",\"channel\":\"ticker\","
                    + "\"symbols\":[\"DEC33/USD\",\"DOGE/USD\",\"ETH33/USD\"]}");
            assertThat(client.next().get("message").asText()).contains("DOGE/USD");
            client.send("{\"type\":\"subscribe\",\"channels\":[\"ticker\",\"trades\"],"
                    + "\"symbols\":[\"ETH33/USD\",\"BTC33/USD\",\"DEC33/USD\",\"DEC33/BTC33\"]}");
            assertThat(client.next().get("code").asText()).isEqualTo("TOO_MANY_SUBSCRIPTIONS");
            client.send("{\"type\":\"subscribe\",\"channels\":[\"ticker\",\"account\"],\"symbol\":\"ETH33/USD\","
                    + "\"account\":\"5\"}");
            assertThat(client.next().get("code").asText()).isEqualTo("NOT_A_TEST_ACCOUNT");

            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33008\"}");
            assertThat(client.next("subscribed").get("account").asText()).isEqualTo("33008");
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33009\"}");
            assertThat(client.next("error").get("code").asText()).isEqualTo("ALREADY_SUBSCRIBED");
            client.send("{\"type\":\"unsubscribe\",\"channel\":\"account\"}");
            client.next("unsubscribed");
            client.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"33009\"}");
            assertThat(client.next("subscribed").get("account").asText()).isEqualTo("33009");
        }
    }

    @Test
    @Slow
    void shouldDropConnectionsThatSendNothing() throws IOException {
        try (Socket silent = new Socket("127.0.0.1", gateway.webSocketPort())) {
            silent.setSoTimeout(30_000);
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void shouldCloseOnAMessageThatIsTooLong() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort())) {
            client.next("welcome");
            client.send("{\"type\":\"ping\",\"id\":\"" + "x".repeat(40_000) + "\"}");
            await().until(() -> client.isClosed());
        }
    }

    @Test
    void shouldRefusePagesOfOtherOriginsAndConnectionsBeyondTheLimit() {
        assertThatThrownBy(() -> HttpClient.newHttpClient()
                        .newWebSocketBuilder()
                        .header("Origin", "http://evil.example")
                        .buildAsync(
                                URI.create("ws://127.0.0.1:" + gateway.webSocketPort()), new WebSocket.Listener() {})
                        .join())
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
        try (EdgeGateway small = SANDBOX.gateway(ctx -> ctx.connections.maxWebSockets = 1);
                WsClient first = WsClient.connect(small.webSocketPort())) {
            first.next("welcome");
            assertThatThrownBy(() -> WsClient.connect(small.webSocketPort()))
                    .hasCauseInstanceOf(WebSocketHandshakeException.class);
        }
    }

    private static String auth(final String connectionId) {
        final String timestamp = Long.toString(System.currentTimeMillis());
        return "{\"type\":\"auth\",\"api_key\":\"" + apiKey + "\",\"timestamp\":" + timestamp + ",\"signature\":\""
                + RestClient.signature(apiKey, 1, timestamp, "AUTH", connectionId, null, null) + "\"}";
    }

    private static String expectError(final WsClient client, final String code, final String message) {
        final JsonNode error = client.send(message).next("error");
        assertThat(error.get("code").asText()).as(message).isEqualTo(code);
        assertThat(error.get("message").asText()).isNotBlank();
        return error.get("message").asText();
    }

    private static boolean event(final JsonNode message, final String event) {
        return event.equals(message.path("event").asText());
    }

    private static JsonNode order(final long account, final String side, final String quantity, final String price) {
        final RestClient.Response response = rest.as(account)
                .post(
                        "/api/v1/orders",
                        "{\"symbol\":\"ETH33/USD\",\"side\":\"" + side + "\",\"type\":\"limit\",\"quantity\":"
                                + quantity + ",\"price\":" + price + "}");
        assertThat(response.status()).as(response.json().toString()).isEqualTo(201);
        return response.json();
    }

    private static void awaitBook(final String side, final String price) {
        await().until(() -> rest.get("/api/v1/market/ETH33-USD/orderbook")
                .json()
                .get(side)
                .toString()
                .contains(price));
    }
}
