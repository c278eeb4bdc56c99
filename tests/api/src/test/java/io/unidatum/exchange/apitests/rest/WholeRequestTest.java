package io.unidatum.exchange.apitests.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that a REST request has no effect unless every part of it is understood. */
class WholeRequestTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(21);

    private static final String ORDERS = "/api/v1/orders";

    private static RestClient trader;

    @BeforeAll
    static void start() {
        trader = SANDBOX.rest().as(21005);
    }

    @AfterEach
    void cancelAll() {
        assertThat(trader.delete(ORDERS + "?all=true").status()).isEqualTo(200);
    }

    @Test
    void shouldCancelTheOrderThatTheQueryNamesAndNoOther() {
        final String first = place("DEC21/USD", "10", "first");
        final String second = place("DEC21/USD", "11", "second");
        final String third = place("DEC21/USD", "12", "third");

        final Response byId = trader.delete(ORDERS + "?symbol=DEC21-USD&order_id=" + first);
        assertThat(byId.status()).isEqualTo(200);
        assertThat(byId.text("order_id")).isEqualTo(first);
        assertThat(byId.text("status")).isEqualTo("cancelled");
        assertThat(open()).containsExactly(third, second);

        assertThat(trader.delete(ORDERS + "?client_order_id=second&SYMBOL=dec21usd")
                        .text("order_id"))
                .isEqualTo(second);
        assertThat(trader.delete(ORDERS + "/" + third + "?symbol=BTC21-USD").code())
                .isEqualTo("UNKNOWN_ORDER");
        assertThat(trader.delete(ORDERS + "?symbol=BTC21-USD&client_order_id=third")
                        .code())
                .isEqualTo("UNKNOWN_ORDER");
        assertThat(open()).containsExactly(third);
        assertThat(trader.put(ORDERS + "?order_id=" + third, "{\"price\":13}").text("price"))
                .isEqualTo("13");
        assertThat(trader.delete(ORDERS + "/" + third + "?symbol=DEC21-USD").text("status"))
                .isEqualTo("cancelled");
    }

    @Test
    void shouldCancelNothingWhenAParameterIsUnknownEmptyOrDuplicated() {
        final String id = place("DEC21/USD", "10", "stays");
        for (final String query : new String[] {
            "symbol=DEC21-USD&orderId=" + id,
            "symbol=DEC21-USD&price=90",
            "symbol=DEC21-USD&side=",
            "symbol=DEC21-USD&side",
            "symbol=&side=buy",
            "symbol=DEC21-USD&symbol=BTC21-USD",
            "symbol=DEC21-USD&Symbol=BTC21-USD",
            "symbol=DEC21-USD;side=sell",
            "symbol=DEC21-USD&order_id=",
            "symbol=DEC21-USD&client_order_id=",
            "order_id=" + id + "&client_order_id=stays",
            "order_id=" + id + "&side=sell",
            "order_id=0",
            "all=true&=x",
            "all="
        }) {
            final Response response = trader.delete(ORDERS + "?" + query);
            assertThat(response.status()).as(query).isIn(400, 404);
            assertThat(open()).as(query).containsExactly(id);
        }
        // A script sends this path if its order id variable is empty.
        assertThat(trader.delete(ORDERS + "/?symbol=DEC21-USD").code()).isEqualTo("MISSING_FIELD");
        assertThat(open()).containsExactly(id);
    }

    @Test
    void shouldNameUnknownParametersInEachEndpoint() {
        for (final String path : new String[] {
            "/health",
            ORDERS,
            ORDERS + "/1",
            "/api/v1/quotes/DEC21-USD",
            "/api/v1/account/balance",
            "/api/v1/account/positions",
            "/api/v1/account/info",
            "/api/v1/account/risk",
            "/api/v1/account/withdrawals",
            "/api/v1/account/withdrawals/1",
            "/api/v1/account/deposits",
            "/api/v1/account/deposit-address",
            "/api/v1/settlement/trades/1",
            "/api/v1/market/assets",
            "/api/v1/market/symbols",
            "/api/v1/market/DEC21-USD/orderbook",
            "/api/v1/market/orderbook/DEC21/USD",
            "/api/v1/market/DEC21-USD/trades",
            "/api/v1/market/DEC21-USD/ticker",
            "/api/v1/market/DEC21-USD/auction"
        }) {
            refused("GET", path, null);
        }
        for (final String path : new String[] {
            ORDERS,
            ORDERS + "/oco",
            ORDERS + "/batch",
            "/api/v1/account/cancel-all-after",
            "/api/v1/account/kill-switch",
            "/api/v1/account/withdrawals"
        }) {
            refused("POST", path, "{}");
        }
        refused("PUT", ORDERS, "{}");
        refused("PUT", "/api/v1/quotes/DEC21-USD", "{}");
        refused("DELETE", "/api/v1/quotes/DEC21-USD", null);
        assertThat(trader.get("/api/v1/account/info").text("status")).isEqualTo("active");

        final Response empty = trader.get(ORDERS + "?client_order_id=");
        assertThat(empty.code()).isEqualTo("INVALID_PARAMETER");
        assertThat(empty.json().at("/error/message").asText()).contains("client_order_id is empty");
    }

    @Test
    void shouldAcceptAnEmptyBodyAndRejectAnUnexpectedOne() {
        for (final String empty : new String[] {"{}", " { }\n", "null", ""}) {
            final String id = place("DEC21/USD", "10", "body");
            assertThat(trader.send("DELETE", ORDERS + "/" + id, empty).text("status"))
                    .as(empty)
                    .isEqualTo("cancelled");
            assertThat(trader.send("GET", ORDERS + "/" + id, empty).text("order_id"))
                    .isEqualTo(id);
        }
        final String id = place("DEC21/USD", "10", "stays");
        for (final String query : new String[] {"?all=true", "/" + id, "?order_id=" + id}) {
            assertThat(trader.send("DELETE", ORDERS + query, "{\"side\":\"sell\"}")
                            .code())
                    .isEqualTo("UNEXPECTED_BODY");
        }
        assertThat(trader.send("GET", ORDERS, "{\"status\":\"closed\"}").code()).isEqualTo("UNEXPECTED_BODY");
        assertThat(open()).containsExactly(id);
    }

    @Test
    void shouldNameTheInvalidField() {
        final String order =
                "{\"symbol\":\"DEC21/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":10,";
        assertThat(message(trader.post(ORDERS, order + "\"stopPrice\":9}"))).contains("\"stopPrice\"");
        assertThat(message(trader.post(ORDERS, order + "\"stop_price\":NaN}")))
                .contains("\"stop_price\"", "NaN is not a number")
                .doesNotContain("JsonReadFeature");
        assertThat(message(trader.post(ORDERS, order + "\"price\":11}"))).contains("\"price\"", "Duplicate");
        assertThat(message(trader.post(ORDERS, order.replace("DEC21/USD", "DOGE/USD") + "\"post_only\":true}")))
                .contains("DOGE/USD");
        assertThat(message(trader.post(ORDERS, order + "\"time_in_force\":\"GTD\",\"expire_time\":1893456000}")))
                .contains("milliseconds");
        assertThat(trader.with("X-Connection-Id", "1")
                        .with("X-Connection-Id", "2")
                        .post(ORDERS, order + "\"post_only\":true}")
                        .code())
                .isEqualTo("INVALID_HEADER");
        assertThat(open()).isEmpty();
    }

    @Test
    void shouldServeTheServerTime() {
        final Response response = trader.get("/api/v1/time");
        assertThat(response.status()).isEqualTo(200);
        assertThat(Instant.parse(response.text("time")).toEpochMilli())
                .isEqualTo(response.json().get("timestamp").longValue());
    }

    private static String message(final Response response) {
        assertThat(response.status()).isBetween(400, 499);
        return response.json().at("/error/message").asText();
    }

    private static void refused(final String method, final String path, final String body) {
        final Response response = trader.send(method, path + "?start_time=1", body);
        assertThat(response.code()).as(path).isEqualTo("UNKNOWN_PARAMETER");
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.json().at("/error/message").asText()).contains("\"start_time\"");
    }

    private static String place(final String symbol, final String price, final String clientOrderId) {
        final Response response = trader.post(
                ORDERS,
                "{\"symbol\":\"" + symbol + "\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":" + price
                        + ",\"client_order_id\":\"" + clientOrderId + "\"}");
        assertThat(response.status()).isEqualTo(201);
        return response.text("order_id");
    }

    private static List<String> open() {
        return trader.get(ORDERS + "?status=open").json().get("orders").findValuesAsText("order_id");
    }
}
