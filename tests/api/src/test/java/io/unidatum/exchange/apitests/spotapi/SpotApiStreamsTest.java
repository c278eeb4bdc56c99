package io.unidatum.exchange.apitests.spotapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.driver.stream.FollowedBook;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import java.util.Random;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The spot API's market data streams and its WebSocket API. */
class SpotApiStreamsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(32);

    private static EdgeGateway gateway;
    private static RestClient open;
    private static long key;
    private static int markers;
    private static SpotApiClient trader;
    private static SpotApiClient other;

    @BeforeAll
    static void start() {
        key = SANDBOX.exchange().createApiKey(32009, true, true);
        final long otherKey = SANDBOX.exchange().createApiKey(32010, true, true);
        gateway = SANDBOX.gateway(ctx -> ctx.testAccounts = false);
        open = SANDBOX.rest(gateway);
        trader = new SpotApiClient(gateway.restPort(), key);
        other = new SpotApiClient(gateway.restPort(), otherKey);
    }

    @AfterAll
    static void stop() {
        try (WsClient streams = WsClient.connect(gateway.webSocketPort(), "/stream");
                WsClient api = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            gateway.close();
            // Some clients reconnect only after receiving this event.
            assertThat(streams.next().get("data").get("e").asText()).isEqualTo("serverShutdown");
            assertThat(api.next().get("event").get("e").asText()).isEqualTo("serverShutdown");
        }
    }

    @AfterEach
    void cancelAll() {
        // Drain the feed, so that the next test does not receive this test's trades.
        depth();
        trader.send("DELETE", "openOrders", "symbol=DEC32USD");
        other.send("DELETE", "openOrders", "symbol=DEC32USD");
    }

    @Test
    void shouldStreamEachChangeOfTheWholeBook() {
        final Random random = new Random(17);
        other.send("POST", "order", limit("BUY", "1", "60", ""));
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws/dec32usd@depth@100ms")) {
            client.next(message -> message.has("u"));
            final FollowedBook book = FollowedBook.ofSpotDepth(depth());
            for (int round = 0; round < 5; round++) {
                for (int i = 0; i < 8; i++) {
                    final boolean isBuy = random.nextBoolean();
                    final int price = isBuy ? 61 + random.nextInt(30) : 85 + random.nextInt(30);
                    (i % 2 == 0 ? trader : other)
                            .send("POST", "order", limit(isBuy ? "BUY" : "SELL", "1", "" + price, ""));
                }
                if (round == 2) {
                    trader.send("DELETE", "openOrders", "symbol=DEC32USD");
                }
                final JsonNode now = depth();
                while (book.sequence() < now.get("lastUpdateId").asLong()) {
                    book.applySpotUpdate(client.next(message -> message.has("u")));
                }
                assertThat(book).hasToString(FollowedBook.ofSpotDepth(now).toString());
            }
        }
    }

    @Test
    @Slow
    void shouldSendSeveralStreamsWithTheirNames() {
        try (WsClient client = WsClient.connect(
                gateway.webSocketPort(), "/stream?streams=dec32usd@trade/DEC32USD@aggTrade/dec32usd@bookTicker")) {
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"dec32usd@depth5@100ms\",\"dec32usd@miniTicker\"],"
                    + "\"id\":7}");
            assertThat(client.next(message -> message.has("id")).toString()).isEqualTo("{\"result\":null,\"id\":7}");
            client.send("{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":\"list\"}");
            assertThat(client.next(message -> message.has("id")).get("result")).hasSize(5);
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"dec32usd@nothing\"],\"id\":8}");
            assertThat(client.next(message -> message.has("id"))
                            .get("error")
                            .get("code")
                            .asInt())
                    .isEqualTo(2);

            other.send("POST", "order", limit("SELL", "1", "120", ""));
            other.send("POST", "order", limit("SELL", "2", "120", ""));
            trader.send("POST", "order", limit("BUY", "3", "120", ""));

            // Trades come from the journal and tickers from the publisher, so either may arrive first.
            final List<JsonNode> updates = client.nextInAnyOrder(
                    message -> isOf(message, "dec32usd@aggTrade"),
                    message -> isOf(message, "dec32usd@miniTicker")
                            && message.at("/data/c").asText().equals("120.00000000"));
            final JsonNode aggregate = updates.get(0).get("data");
            assertThat(aggregate.get("q").asText()).isEqualTo("3.00000000");
            assertThat(aggregate.get("l").asLong())
                    .isGreaterThan(aggregate.get("f").asLong());
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"dec32usd@nothing\",\"!miniTicker@arr\"],\"id\":8}");
            assertThat(client.next(message -> message.has("id")).has("error")).isFalse();
            assertThat(data(client, "!miniTicker@arr").findValuesAsText("s")).contains("DEC32USD");
            client.send("{\"method\":\"UNSUBSCRIBE\",\"params\":[\"dec32usd@miniTicker\"],\"id\":9}");
            client.next(message -> message.path("id").asInt() == 9);
        }
    }

    @Test
    void shouldSendTimesInMicrosecondsOnRequest() {
        try (WsClient client = WsClient.connect(
                        gateway.webSocketPort(), "/stream?streams=dec32usd@trade&timeUnit=MICROSECOND");
                WsClient api = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3?timeUnit=microsecond")) {
            api.send("{\"id\":1,\"method\":\"time\"}");
            final long nowUs = api.next().get("result").get("serverTime").asLong();
            assertThat(nowUs / 1_000).isCloseTo(System.currentTimeMillis(), Offset.offset(10_000L));
            other.send("POST", "order", limit("SELL", "1", "120", ""));
            trader.send("POST", "order", limit("BUY", "1", "120", ""));
            assertThat(data(client, "dec32usd@trade").get("T").asLong()).isCloseTo(nowUs, Offset.offset(10_000_000L));
        }
    }

    private static JsonNode data(final WsClient client, final String stream) {
        return client.next(message -> isOf(message, stream)).get("data");
    }

    private static boolean isOf(final JsonNode message, final String stream) {
        return message.path("stream").asText().equals(stream);
    }

    @Test
    void shouldStreamAnAccountsOrderUpdates() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            client.send(signed("userDataStream.subscribe.signature", List.of()));
            assertThat(client.next().get("result").get("subscriptionId").asInt())
                    .isZero();

            client.send(signed(
                    "order.place",
                    List.of(
                            "newClientOrderId", "told",
                            "price", "121",
                            "quantity", "2",
                            "side", "BUY",
                            "symbol", "DEC32USD",
                            "timeInForce", "GTC",
                            "type", "LIMIT")));
            final JsonNode accepted = event(client, "executionReport");
            assertThat(accepted.get("x").asText()).isEqualTo("NEW");
            assertThat(accepted.get("c").asText()).isEqualTo("told");
            assertThat(accepted.get("z").asText()).isEqualTo("0.00000000");
            other.send("POST", "order", limit("SELL", "1", "121", ""));
            final JsonNode filled = event(client, "executionReport");
            assertThat(filled.get("x").asText()).isEqualTo("TRADE");
            assertThat(filled.get("X").asText()).isEqualTo("PARTIALLY_FILLED");
            assertThat(filled.get("l").asText()).isEqualTo("1.00000000");
            assertThat(filled.get("N").asText()).isEqualTo("USD");
            assertThat(filled.get("m").asBoolean()).isTrue();
            assertThat(event(client, "outboundAccountPosition").get("B").findValuesAsText("a"))
                    .containsExactlyInAnyOrder("DEC32", "USD");
            trader.send("DELETE", "order", "symbol=DEC32USD&origClientOrderId=told");
            assertThat(event(client, "executionReport").get("X").asText()).isEqualTo("CANCELED");

            client.send("{\"id\":5,\"method\":\"depth\",\"params\":{\"symbol\":\"DEC32USD\",\"limit\":5}}");
            final JsonNode depth = client.next(message -> message.path("id").asInt() == 5);
            assertThat(depth.get("result").has("lastUpdateId")).isTrue();
            assertThat(depth.get("rateLimits").toString()).isEqualTo("[]");
            client.send("{\"id\":6,\"method\":\"account.status\",\"params\":{}}");
            assertThat(client.next(message -> message.path("id").asInt() == 6)
                            .get("error")
                            .get("code")
                            .asInt())
                    .isNegative();
        }
    }

    @Test
    void shouldPublishAPairsStatusAndRateLimitUsage() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            client.send(signed("userDataStream.subscribe.signature", List.of()));
            client.next();
            client.send(signed(
                    "order.place",
                    List.of(
                            "price",
                            "90",
                            "quantity",
                            "1",
                            "side",
                            "BUY",
                            "symbol",
                            "DEC32USD",
                            "timeInForce",
                            "GTC",
                            "type",
                            "LIMIT")));
            final JsonNode orders =
                    client.next(message -> message.has("id")).get("rateLimits").get(0);
            assertThat(orders.get("rateLimitType").asText()).isEqualTo("ORDERS");
            assertThat(orders.get("count").asInt())
                    .isBetween(0, orders.get("limit").asInt());

            final long list = trader.send(
                            "POST",
                            "order/oco",
                            "symbol=DEC32USD&side=SELL&quantity=1&price=190&stopPrice=20"
                                    + "&listClientOrderId=both&limitClientOrderId=profit&stopClientOrderId=loss")
                    .json()
                    .get("orderListId")
                    .asLong();
            final JsonNode begun = event(client, "listStatus");
            assertThat(begun.get("g").asLong()).isEqualTo(list);
            assertThat(begun.get("L").asText()).isEqualTo("EXECUTING");
            assertThat(begun.get("C").asText()).isEqualTo("both");
            assertThat(begun.get("O").findValuesAsText("c")).containsExactly("loss", "profit");
            trader.send("DELETE", "orderList", "symbol=DEC32USD&orderListId=" + list);
            assertThat(event(client, "listStatus").get("L").asText()).isEqualTo("ALL_DONE");
        }
    }

    @Test
    void shouldEndASessionsOwnSubscriptionWithTheSession() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3?returnRateLimits=false")) {
            client.send(signed("session.logon", List.of()));
            assertThat(client.next().has("rateLimits")).isFalse();
            client.send("{\"id\":2,\"method\":\"userDataStream.subscribe\"}");
            client.next();
            client.send("{\"id\":3,\"method\":\"session.logout\"}");
            event(client, "eventStreamTerminated");
            assertThat(client.next().get("result").get("userDataStream").asBoolean())
                    .isFalse();
        }
    }

    @Test
    void shouldCancelAllInASessionIfTheTimestampIsInSeconds() {
        assertThat(trader.send("POST", "order", limit("BUY", "1", "60", "")).status())
                .isEqualTo(200);
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws-api/v3")) {
            client.send(signed("session.logon", List.of())).next();

            client.send(RestClient.object("'id':2,'method':'openOrders.cancelAll','params':{'symbol':'DEC32USD',"
                    + "'timestamp':" + System.currentTimeMillis() / 1_000 + "}"));

            assertThat(client.next().findValuesAsText("status")).contains("CANCELED");
        }
    }

    private static JsonNode event(final WsClient client, final String type) {
        return client.next(message -> message.path("event").path("e").asText().equals(type))
                .get("event");
    }

    /** Builds a signed request. The parameters must be sorted by name. */
    private static String signed(final String method, final List<String> namesAndValues) {
        final StringBuilder text = new StringBuilder("apiKey=" + key);
        final StringBuilder json = new StringBuilder("\"apiKey\":\"" + key + "\"");
        boolean isTimed = false;
        final long nowMs = System.currentTimeMillis();
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            final String name = namesAndValues.get(i);
            if (name.equals("type")) {
                text.append("&timestamp=").append(nowMs);
                isTimed = true;
            }
            text.append('&').append(name).append('=').append(namesAndValues.get(i + 1));
            json.append(",\"")
                    .append(name)
                    .append("\":\"")
                    .append(namesAndValues.get(i + 1))
                    .append('"');
        }
        if (!isTimed) {
            text.append("&timestamp=").append(nowMs);
        }
        return "{\"id\":1,\"method\":\"" + method + "\",\"params\":{" + json + ",\"timestamp\":" + nowMs
                + ",\"signature\":\"" + SpotApiClient.signature(key, text.toString()) + "\"}}";
    }

    @Test
    void shouldStillServeOurOwnProtocolOnAnyPath() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws")) {
            client.send("{\"type\":\"subscribe\",\"channel\":\"ticker\",\"symbol\":\"DEC32/USD\"}");
            client.next("welcome");
            client.next("subscribed");
        }
    }

    @Test
    @Slow
    void shouldWelcomeASilentClientAndStillAcceptSpotApiMessages() {
        try (WsClient client = WsClient.connect(gateway.webSocketPort(), "/ws")) {
            client.next("welcome");
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"dec32usd@bookTicker\"],\"id\":7}");
            assertThat(client.next(message -> message.path("id").asInt() == 7).has("error"))
                    .isFalse();
            client.send("{\"method\":\"LIST_SUBSCRIPTIONS\",\"id\":8}");
            assertThat(client.next(message -> message.path("id").asInt() == 8)
                            .path("result")
                            .toString())
                    .isEqualTo("[\"dec32usd@bookTicker\"]");
        }
    }

    private static String limit(final String side, final String quantity, final String price, final String more) {
        return SpotApiClient.limit("DEC32USD", side, quantity, price, more);
    }

    /** Returns the book after all orders so far, by placing a marker order and waiting for it to appear. */
    private static JsonNode depth() {
        final String price = "1.%02d000000".formatted(++markers);
        assertThat(other.send("POST", "order", limit("BUY", "1", price, "")).status())
                .isEqualTo(200);
        return await().until(
                        () -> open.get("/api/v3/depth?symbol=DEC32USD&limit=5000")
                                .json(),
                        book -> book.path("bids").toString().contains('"' + price + '"'));
    }
}
