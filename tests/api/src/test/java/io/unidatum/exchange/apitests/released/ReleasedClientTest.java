package io.unidatum.exchange.apitests.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks that requests written for the first release still work in every protocol. A failure means that a change breaks
 * existing clients, so fix the product instead of this test.
 */
class ReleasedClientTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(Sandbox.STANDARD);

    private static final String ORDERS = "/api/v1/orders";
    private static final String DEC_USD = "{\"symbol\":\"DEC/USD\",";

    private static EdgeGateway gateway;
    private static RestClient trader;

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
        trader = SANDBOX.rest().as(1012);
        trader.order("sell", "1", "100");
        SANDBOX.rest().as(1011).order("buy", "1", "100");
    }

    @Test
    void shouldServeAMarketMakerOverTheBinaryPort() throws InterruptedException {
        try (MarketMaker maker = new MarketMaker(gateway.binaryPort(), 1012)) {
            assertThat(maker.trade())
                    .contains("logon resumed=false", "start SNAPSHOT", "order NEW", "order CANCELLED", "balance");
        }
    }

    @Test
    void shouldTakeEachKindOfOrderOverRest() {
        for (final String terms : List.of(
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":\"9.5\",\"post_only\":true,"
                        + "\"time_in_force\":\"DAY\"}",
                "\"side\":\"SELL\",\"order_type\":\"LIMIT\",\"quantity\":\"100\",\"price\":901,"
                        + "\"display_quantity\":50}",
                "\"side\":\"sell\",\"type\":\"stop\",\"quantity\":1,\"stop_price\":0.01,\"reduce_only\":false}",
                "\"side\":\"sell\",\"type\":\"STOP-LIMIT\",\"quantity\":1,\"stop_price\":5,\"price\":4.5}",
                "\"side\":\"sell\",\"type\":\"take_profit\",\"quantity\":1,\"stop_price\":920}",
                "\"side\":\"sell\",\"type\":\"trailing_stop\",\"quantity\":1,\"trailing_bps\":9000}",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":9,\"time_in_force\":\"GTD\","
                        + "\"expire_time\":\"2040-01-31T12:00:00Z\"}",
                "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":10,\"price\":9,\"time_in_force\":\"FOK\","
                        + "\"self_trade_prevention\":\"cancel_oldest\",\"client_order_id\":null}")) {
            assertStatus(201, trader.post(ORDERS, DEC_USD + terms));
        }
        assertStatus(
                201,
                trader.post(
                        ORDERS + "/oco",
                        DEC_USD + "\"side\":\"sell\",\"quantity\":1,\"price\":920,\"stop_price\":5,"
                                + "\"stop_limit_price\":4.5}"));
    }

    @Test
    void shouldAmendQuoteListAndCancelOverRest() {
        final String order =
                DEC_USD + "\"side\":\"buy\",\"type\":\"limit\",\"quantity\":5,\"price\":9,\"client_order_id\":";
        final String id = trader.post(ORDERS, order + "\"r-1\"}").text("order_id");
        assertStatus(200, trader.put(ORDERS + "/" + id, "{\"quantity\":4}"));
        assertStatus(200, trader.put(ORDERS + "?client_order_id=r-1", "{\"price\":8}"));
        final JsonNode results = trader.with("Idempotency-Key", "released-" + System.nanoTime())
                .post(
                        ORDERS + "/batch",
                        "{\"orders\":[" + order
                                + "\"r-2\"},{\"op\":\"amend\",\"client_order_id\":\"r-2\",\"quantity\":3},"
                                + "{\"op\":\"cancel\",\"order_id\":\"" + id + "\"}]}")
                .json()
                .path("results");
        assertThat(results.findValuesAsText("status")).contains("201", "200").doesNotContain("400", "404");
        assertStatus(
                200,
                trader.put(
                        "/api/v1/quotes/DEC-USD",
                        "{\"bids\":[[7,1],[\"6.5\",2]],\"asks\":[[910,1]],\"post_only\":true}"));
        assertStatus(200, trader.delete("/api/v1/quotes/DEC-USD"));
        assertStatus(409, trader.delete(ORDERS + "/" + id));
        assertStatus(200, trader.delete(ORDERS + "?client_order_id=r-2"));
        assertStatus(200, trader.delete(ORDERS + "?symbol=DEC-USD&side=buy"));
        for (final String path : List.of(
                ORDERS + "/" + id,
                ORDERS + "?status=closed&symbol=DECUSD&limit=5&before=" + id + "&min_sequence=1",
                ORDERS + "?client_order_id=r-1",
                "/api/v1/account/balance?min_sequence=1",
                "/api/v1/account/positions",
                "/api/v1/account/info",
                "/api/v1/account/risk",
                "/api/v1/market/symbols",
                "/api/v1/market/assets",
                "/api/v1/market/DEC-USD/orderbook?depth=20",
                "/api/v1/market/trades/DEC-USD?limit=50",
                "/api/v1/market/DEC%2FUSD/ticker")) {
            assertStatus(200, trader.get(path));
        }
        assertStatus(200, trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":0}"));
    }

    @Test
    void shouldServeAWebSocketClient() {
        try (WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            socket.next("welcome");
            socket.send("{\"action\":\"subscribe\",\"channels\":[\"orderbook\",\"ticker\",\"trades\"],"
                    + "\"symbols\":[\"DEC/USD\"],\"depth\":20,\"id\":1}");
            for (int i = 0; i < 3; i++) {
                socket.next("subscribed");
            }
            socket.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"1012\"}");
            assertThat(socket.next("account").path("snapshot").asBoolean()).isTrue();
            socket.next("subscribed");
            trader.order("buy", "1", "3");
            socket.next(message -> "order".equals(message.path("event").asText()));
            socket.send("{\"type\":\"unsubscribe\",\"channel\":\"account\"}").next("unsubscribed");
            socket.send("{\"type\":\"auth\",\"account\":\"1012\",\"cancel_on_disconnect\":true,\"grace_ms\":1000}");
            assertThat(socket.next("authenticated").path("cancel_on_disconnect").asBoolean())
                    .isTrue();
            socket.send("{\"type\":\"logout\"}").next("logged_out");
            socket.send("{\"type\":\"ping\"}").next("pong");
        }
    }

    private static void assertStatus(final int status, final RestClient.Response response) {
        assertThat(response.status())
                .as(response.http() + " " + response.json())
                .isEqualTo(status);
    }
}
