package io.unidatum.exchange.apitests.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.common.AccountStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests batches, quotes, positions and kill switches over REST against a real cluster. */
class AccountSafetyOverRestTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(11);

    private static final int BTC_USD = 112;

    private static EdgeGateway gateway;
    private static RestClient rest;

    private final RestClient other = rest.as(11009);
    private final RestClient trader = rest.as(11012);

    @BeforeAll
    static void start() {
        gateway = SANDBOX.sharedGateway();
        rest = SANDBOX.rest();
    }

    @AfterEach
    void cancelAll() {
        assertThat(other.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
        assertThat(trader.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
    }

    @Test
    void shouldExecuteEachEntryOfABatch() {
        final String batch = "{\"orders\":["
                + "{\"symbol\":\"DEC11/BTC11\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":3,\"price\":0.005,"
                + "\"client_order_id\":\"b-1\"},"
                + "{\"op\":\"amend\",\"client_order_id\":\"b-1\",\"quantity\":2},"
                + "{\"op\":\"new\",\"symbol\":\"DEC11/BTC11\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,"
                + "\"price\":0.0050001},"
                + "{\"op\":\"cancel\",\"order_id\":\"999999999\"},"
                + "{\"op\":\"cancel\",\"client_order_id\":\"b-1\"},"
                + "{\"op\":\"new\",\"symbol\":\"DEC11/BTC11\",\"colour\":\"red\"},"
                + "{\"op\":\"oco\",\"symbol\":\"DEC11/BTC11\",\"side\":\"sell\",\"quantity\":1,\"price\":0.02,"
                + "\"stop_price\":0.000001}]}";
        final RestClient once = trader.with("Idempotency-Key", "batch");
        final Response response = once.post("/api/v1/orders/batch", batch);

        assertThat(response.status()).isEqualTo(200);
        final JsonNode results = response.json().get("results");
        assertThat(results).hasSize(7);
        assertThat(statuses(results)).isEqualTo("201 200 400 404 200 400 201 ");
        assertThat(results.get(0).at("/order/client_order_id").asText()).isEqualTo("b-1");
        assertThat(results.get(2).at("/error/code").asText()).isEqualTo("PRICE_NOT_ON_TICK");
        assertThat(results.get(3).at("/error/code").asText()).isEqualTo("UNKNOWN_ORDER");
        assertThat(results.get(4).at("/order/status").asText()).isEqualTo("cancelled");
        assertThat(results.get(4).at("/order/quantity").asText()).isEqualTo("2");
        assertThat(results.get(5).at("/error/code").asText()).isEqualTo("UNKNOWN_FIELD");
        assertThat(results.get(6).get("orders")).hasSize(2);

        final Response repeated = once.post("/api/v1/orders/batch", batch);
        assertThat(response.header("Idempotent-Replayed")).isNull();
        assertThat(repeated.header("Idempotent-Replayed")).isEqualTo("true");
        final JsonNode again = repeated.json().get("results");
        assertThat(again.get(0).at("/order/order_id")).isEqualTo(results.get(0).at("/order/order_id"));
        assertThat(again.get(0).get("replayed").asBoolean()).isTrue();
        assertThat(trader.get("/api/v1/orders?status=open").json().get("orders"))
                .hasSize(2);
        assertThat(trader.post("/api/v1/orders/batch", "{\"orders\":[]}").code())
                .isEqualTo("INVALID_BATCH");
    }

    @Test
    void shouldCancelBySymbolAndBySide() {
        order("buy", "DEC11/BTC11", "0.005");
        order("sell", "DEC11/BTC11", "0.05");
        order("buy", "BTC11/USD", "5");

        assertThat(trader.delete("/api/v1/orders").code()).isEqualTo("MISSING_FIELD");
        assertThat(trader.delete("/api/v1/orders?side=up").code()).isEqualTo("INVALID_SIDE");
        final Response bids = trader.delete("/api/v1/orders?side=buy&symbol=DEC11-BTC11");
        assertThat(bids.json().get("cancelled_orders").asInt()).isEqualTo(1);
        final Response symbol = trader.delete("/api/v1/orders?symbol=DEC11-BTC11");
        assertThat(symbol.json().get("cancelled_orders").asInt()).isEqualTo(1);
        final Response all = trader.delete("/api/v1/orders?all=true");
        assertThat(all.json().get("cancelled_orders").asInt()).isEqualTo(1);
        assertThat(trader.delete("/api/v1/orders?all=true")
                        .json()
                        .get("cancelled_orders")
                        .asInt())
                .isZero();
        final JsonNode closed = trader.get("/api/v1/orders?status=cancelled&limit=1")
                .json()
                .get("orders")
                .get(0);
        assertThat(closed.get("cancel_reason").asText()).isEqualTo("mass_cancel");
    }

    @Test
    void shouldReportEachLevelAndSkipThoseThatCross() {
        final String path = "/api/v1/quotes/DEC11-BTC11";
        final JsonNode old =
                trader.put(path, "{\"bids\":[[0.004,1]],\"asks\":[[0.05,1]]}").json();
        final String lot =
                "{\"symbol\":\"DEC11/BTC11\",\"side\":\"sell\",\"type\":\"limit\",\"quantity\":1,\"price\":0.055}";
        assertThat(other.post("/api/v1/orders", lot).status()).isEqualTo(201);
        final String quote = "{\"bids\":[[0.056,1],[0.004,2]],\"asks\":[[0.06,1]],\"skip_crossing\":true}";
        final RestClient once = trader.with("Idempotency-Key", "skip");

        final JsonNode moved = once.put(path, quote).json();

        assertThat(moved.findValuesAsText("result")).containsExactly("skipped", "kept", "placed");
        assertThat(moved.at("/bid_results/0/order_id").isNull()).isTrue();
        assertThat(moved.at("/bid_results/1/order_id")).isEqualTo(old.at("/bids/0/order_id"));
        assertThat(moved.at("/ask_results/0/order_id")).isEqualTo(moved.at("/asks/0/order_id"));
        assertThat(levels(moved.get("asks"))).isEqualTo("1@0.06 ");

        try (WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            socket.send("{\"type\":\"quote\",\"account\":\"11012\",\"symbol\":\"DEC11/BTC11\",\"skip_crossing\":true,"
                    + "\"bids\":[[0.054,1000000],[0.053,1000000]],\"asks\":[]}");
            final JsonNode refused = socket.next("response").get("result");
            assertThat(refused.findValuesAsText("result")).containsExactly("refused", "refused");
            assertThat(refused.at("/refusal/code").asText()).isEqualTo("INSUFFICIENT_BALANCE");
            assertThat(refused.get("bids")).isEmpty();
        }

        // The retry names the kept order, although that has closed and a newer quote has its price.
        assertThat(trader.put(path, "{\"bids\":[[0.004,1]],\"asks\":[]}").status())
                .isEqualTo(200);
        final JsonNode again = once.put(path, quote).json();
        assertThat(again.get("bid_results")).isEqualTo(moved.get("bid_results"));
        assertThat(again.get("ask_results")).isEqualTo(moved.get("ask_results"));
    }

    @Test
    void shouldReplaceQuotesInOneMessage() {
        final Response first = trader.put(
                "/api/v1/quotes/DEC11-BTC11",
                "{\"bids\":[[0.004,5],[\"0.003\",\"7\"]],\"asks\":[{\"price\":0.06,\"quantity\":3}],"
                        + "\"post_only\":true}");
        assertThat(first.status()).isEqualTo(200);
        assertThat(levels(first.json().get("bids"))).isEqualTo("5@0.004 7@0.003 ");
        assertThat(levels(first.json().get("asks"))).isEqualTo("3@0.06 ");
        assertThat(first.json().at("/bids/0/mass_quote").asBoolean()).isTrue();

        final Response second =
                trader.put("/api/v1/quotes/DEC11/BTC11", "{\"bids\":[[0.004,4],[0.0035,1]],\"asks\":[]}");
        assertThat(levels(second.json().get("bids"))).isEqualTo("4@0.004 1@0.0035 ");
        assertThat(second.json().get("asks")).isEmpty();
        assertThat(second.json().at("/bids/0/order_id")).isEqualTo(first.json().at("/bids/0/order_id"));
        assertThat(levels(trader.get("/api/v1/quotes/DEC11-BTC11").json().get("bids")))
                .isEqualTo("4@0.004 1@0.0035 ");

        final Response crossed = trader.put("/api/v1/quotes/DEC11-BTC11", "{\"bids\":[[0.05,1]],\"asks\":[[0.05,1]]}");
        assertThat(crossed.status()).isEqualTo(400);
        assertThat(crossed.code()).isEqualTo("INVALID_QUOTE");
        assertThat(trader.put("/api/v1/quotes/DEC11-BTC11", "{\"bids\":[[0.05]],\"asks\":[]}")
                        .code())
                .isEqualTo("INVALID_QUOTE");
        assertThat(trader.delete("/api/v1/quotes/DEC11-BTC11").json().get("bids"))
                .isEmpty();
        assertThat(trader.get("/api/v1/orders?status=open").json().get("orders"))
                .isEmpty();
    }

    @Test
    void shouldQuote64LevelsAtOnce() {
        final StringBuilder bids = new StringBuilder();
        final StringBuilder asks = new StringBuilder();
        for (int i = 1; i <= 32; i++) {
            bids.append(i == 1 ? "" : ",").append("[0.00").append(100 + i).append(",1]");
            asks.append(i == 1 ? "" : ",").append("[0.05").append(100 + i).append(",1]");
        }
        final Response response =
                trader.put("/api/v1/quotes/DEC11-BTC11", "{\"bids\":[" + bids + "],\"asks\":[" + asks + "]}");
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.json().get("bids")).hasSize(32);
        assertThat(response.json().get("asks")).hasSize(32);
    }

    @Test
    void shouldReportTheCostAndGainOfAPosition() {
        // No other test trades for this account.
        final RestClient holder = rest.as(11013);
        trade(holder, "buy", 2, "100");
        trade(holder, "buy", 2, "110");
        trade(holder, "sell", 1, "120");
        final JsonNode positions = holder.get("/api/v1/account/positions").json();
        final JsonNode bySymbol = positions.get("by_symbol");
        assertThat(bySymbol).hasSize(1);
        final JsonNode position = bySymbol.get(0);
        assertThat(position.get("symbol").asText()).isEqualTo("BTC11/USD");
        assertThat(position.get("quantity").asText()).isEqualTo("3");
        assertThat(position.get("average_entry_price").asText()).isEqualTo("105");
        assertThat(position.get("realised_pnl").asText()).isEqualTo("15");
        assertThat(position.get("unrealised_pnl").asText()).isEqualTo("45");
        for (final JsonNode asset : positions.get("positions")) {
            if ("BTC11".equals(asset.get("asset").asText())) {
                assertThat(asset.get("quantity").asText()).isEqualTo("103");
                assertThat(asset.get("traded_quantity").asText()).isEqualTo("3");
                assertThat(asset.get("unrealised_pnl").asText()).isEqualTo("45");
            }
        }
    }

    @Test
    void shouldCancelAllOrdersWhenTheDeadManTimerExpires() {
        final String orderId = order("buy", "BTC11/USD", "6");
        final Response set = trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":60000}");
        assertThat(set.status()).isEqualTo(200);
        assertThat(set.text("deadline")).endsWith("Z");
        assertThat(trader.get("/api/v1/account/risk")
                        .json()
                        .at("/dead_man_timer/timeout_ms")
                        .asInt())
                .isEqualTo(60_000);
        assertThat(trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":0}")
                        .json()
                        .get("deadline")
                        .isNull())
                .isTrue();
        assertThat(trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":999}")
                        .status())
                .isEqualTo(400);

        trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":1000}");
        await().until(() ->
                "dead_man".equals(trader.get("/api/v1/orders/" + orderId).text("cancel_reason")));
        assertThat(trader.get("/api/v1/account/risk")
                        .json()
                        .at("/dead_man_timer/deadline")
                        .isNull())
                .isTrue();
    }

    @Test
    void shouldBlockTheAccountByItsKillSwitch() {
        final String orderId = order("buy", "BTC11/USD", "6");
        try (WsClient socket = WsClient.connect(gateway.webSocketPort())) {
            socket.send("{\"type\":\"subscribe\",\"channel\":\"account\",\"account\":\"11012\"}")
                    .next("subscribed");
            trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":60000}");
            final JsonNode timer = event(socket, "dead_man_timer");
            assertThat(timer.at("/dead_man_timer/timeout_ms").asInt()).isEqualTo(60_000);
            final Response response = trader.post("/api/v1/account/kill-switch", "{\"reason\":\"runaway bot\"}");
            assertThat(response.status()).isEqualTo(200);
            assertThat(response.text("status")).isEqualTo("blocked");
            assertThat(response.json().get("open_orders").asInt()).isZero();
            assertThat(event(socket, "account_status").get("status").asText()).isEqualTo("blocked");
            assertThat(event(socket, "order").at("/order/cancel_reason").asText())
                    .isEqualTo("kill_switch");
            assertThat(trader.get("/api/v1/orders/" + orderId).text("cancel_reason"))
                    .isEqualTo("kill_switch");
            assertThat(trader.get("/api/v1/account/info").text("status")).isEqualTo("blocked");
            final Response refused = trader.order("buy", "1", "5");
            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.code()).isEqualTo("ACCOUNT_BLOCKED");
        } finally {
            SANDBOX.exchange().operate(TestCommands.setAccount(11012, AccountStatus.ACTIVE));
            trader.post("/api/v1/account/cancel-all-after", "{\"timeout_ms\":0}");
        }
        assertThat(trader.order("buy", "1", "5").status()).isEqualTo(201);
    }

    @Test
    void shouldHoldAnAccountToItsLimits() {
        SANDBOX.exchange().setAccountLimits(11012, BTC_USD, 300_000_000L, 0, 0);
        try {
            final Response refused = trader.post(
                    "/api/v1/orders",
                    "{\"symbol\":\"BTC11/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":3.5,\"price\":5}");
            assertThat(refused.status()).isEqualTo(422);
            assertThat(refused.code()).isEqualTo("ACCOUNT_QUANTITY_LIMIT");
            final JsonNode own = trader.get("/api/v1/account/risk").json().at("/limits/by_symbol/0");
            assertThat(own.path("symbol").asText()).isEqualTo("BTC11/USD");
            assertThat(own.path("max_order_quantity").asText()).isEqualTo("3");
            assertThat(own.path("max_position").isNull()).isTrue();
        } finally {
            SANDBOX.exchange().setAccountLimits(11012, BTC_USD, 0, 0, 0);
        }
    }

    private String order(final String side, final String symbol, final String price) {
        final Response response = trader.post(
                "/api/v1/orders",
                "{\"symbol\":\"" + symbol + "\",\"side\":\"" + side + "\",\"type\":\"limit\",\"quantity\":1,\"price\":"
                        + price + "}");
        assertThat(response.status()).isEqualTo(201);
        return response.text("order_id");
    }

    /** Trades against a matching order from another account. */
    private void trade(final RestClient taker, final String side, final int quantity, final String price) {
        final String fields = ",\"type\":\"limit\",\"quantity\":" + quantity + ",\"price\":" + price + "}";
        final String otherSide = "buy".equals(side) ? "sell" : "buy";
        other.post("/api/v1/orders", "{\"symbol\":\"BTC11/USD\",\"side\":\"" + otherSide + "\"" + fields);
        final Response taken =
                taker.post("/api/v1/orders", "{\"symbol\":\"BTC11/USD\",\"side\":\"" + side + "\"" + fields);
        assertThat(taken.text("status")).isEqualTo("filled");
    }

    private static JsonNode event(final WsClient socket, final String event) {
        return socket.next(message -> event.equals(message.path("event").asText()));
    }

    private static String levels(final JsonNode orders) {
        final StringBuilder text = new StringBuilder();
        orders.forEach(order -> text.append(order.get("remaining_quantity").asText())
                .append('@')
                .append(order.get("price").asText())
                .append(' '));
        return text.toString();
    }

    private static String statuses(final JsonNode results) {
        final StringBuilder text = new StringBuilder();
        results.forEach(result -> text.append(result.get("status").asText()).append(' '));
        return text.toString();
    }
}
