package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Every type of order over REST on a real cluster. Prices are in DEC15/BTC15: tick 0.000001, lot 1. */
class OrderTypesOverRestTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(15);

    private static final int DEC_BTC = 154;

    private static RestClient rest;

    private final RestClient seller = rest.as(15009);
    private final RestClient buyer = rest.as(15010);
    private final RestClient trader = rest.as(15011);

    @BeforeAll
    static void start() {
        rest = SANDBOX.rest();
    }

    @BeforeEach
    void tradeAt1() {
        tradeAt("0.0100");
    }

    @AfterEach
    void cancelAll() {
        for (final RestClient client : new RestClient[] {seller, buyer, trader}) {
            assertThat(client.delete("/api/v1/orders?all=true").status()).isEqualTo(200);
        }
    }

    @Test
    void shouldDelayAStopUntilTheLastPriceTriggersIt() {
        final Response waiting = order(trader, "sell", "\"type\":\"STOP\",\"quantity\":1,\"stop_price\":0.0095");
        assertThat(waiting.status()).isEqualTo(201);
        assertThat(waiting.text("type")).isEqualTo("stop");
        assertThat(waiting.text("status")).isEqualTo("new");
        assertThat(waiting.text("stop_price")).isEqualTo("0.0095");
        assertThat(waiting.json().get("waiting_for_trigger").asBoolean()).isTrue();
        assertThat(waiting.json().get("price").isNull()).isTrue();
        assertThat(waiting.json().has("protection_price")).isTrue();
        assertThat(waiting.json().has("triggered_at")).isFalse();

        final String path = "/api/v1/orders/" + waiting.text("order_id");
        final Response amended = trader.put(path, "{\"stop_price\":\"0.0096\"}");
        assertThat(amended.status()).isEqualTo(200);
        assertThat(amended.text("stop_price")).isEqualTo("0.0096");
        assertThat(amended.json().get("waiting_for_trigger").asBoolean()).isTrue();
        assertThat(trader.put(path, "{\"stop_price\":0.0096001}").code()).isEqualTo("INVALID_STOP_PRICE");

        order(buyer, "buy", "\"type\":\"limit\",\"quantity\":2,\"price\":0.0094");
        order(seller, "sell", "\"type\":\"limit\",\"quantity\":1,\"price\":0.0094");

        final Response fired = awaitStatus(trader, waiting, "filled");
        assertThat(fired.text("average_price")).isEqualTo("0.0094");
        assertThat(fired.text("triggered_at")).endsWith("Z");
        assertThat(fired.json().has("waiting_for_trigger")).isFalse();
        assertThat(fired.json().get("fills").get(0).get("role").asText()).isEqualTo("taker");
    }

    @Test
    void shouldPlaceAndCancelEachTriggerOrderType() {
        final String[] orders = {
            "\"type\":\"stop-limit\",\"quantity\":1,\"stop_price\":0.0095,\"price\":0.0094",
            "\"type\":\"take_profit\",\"quantity\":1,\"stop_price\":\"0.0105\"",
            "\"order_type\":\"TAKE-PROFIT-LIMIT\",\"quantity\":1,\"stop_price\":\"0.0105\",\"price\":0.0106,"
                    + "\"time_in_force\":\"FOK\"",
            "\"type\":\"trailing_stop\",\"quantity\":1,\"trailing_offset\":0.0005",
            "\"type\":\"trailing_stop\",\"quantity\":1,\"trailing_bps\":100,\"time_in_force\":\"DAY\""
        };
        final String[] stopPrices = {"0.0095", "0.0105", "0.0105", "0.0095", "0.0099"};
        for (int i = 0; i < orders.length; i++) {
            final Response response = order(trader, "sell", orders[i]);
            assertThat(response.status()).as(orders[i]).isEqualTo(201);
            assertThat(response.text("stop_price")).as(orders[i]).isEqualTo(stopPrices[i]);
            assertThat(response.json().get("waiting_for_trigger").asBoolean()).isTrue();
            final Response cancelled = trader.delete("/api/v1/orders/" + response.text("order_id"));
            assertThat(cancelled.text("status")).isEqualTo("cancelled");
            assertThat(cancelled.text("cancel_reason")).isEqualTo("user");
            assertThat(cancelled.json().has("waiting_for_trigger")).isFalse();
        }
    }

    @Test
    void shouldShowATrailingStopsCurrentTriggerAndItsDistance() {
        final Response sell = order(trader, "sell", "\"type\":\"trailing_stop\",\"quantity\":1,\"trailing_bps\":200");
        final Response buy =
                order(trader, "buy", "\"type\":\"trailing_stop\",\"quantity\":1,\"trailing_offset\":0.0005");
        assertThat(sell.text("stop_price")).isEqualTo("0.0098");
        assertThat(buy.text("stop_price")).isEqualTo("0.0105");

        tradeAt("0.0099");
        tradeAt("0.0103");
        tradeAt("0.0102");

        final String path = "/api/v1/orders/" + sell.text("order_id");
        final Response moved = trader.get(path);
        assertThat(moved.text("stop_price")).isEqualTo("0.010094");
        assertThat(moved.text("trailing_bps")).isEqualTo("200");
        assertThat(moved.text("updated_at")).isEqualTo(sell.text("updated_at"));
        final JsonNode open = trader.get("/api/v1/orders?status=open").json();
        assertThat(open.findValuesAsText("stop_price")).containsExactly("0.0104", "0.010094");
        assertThat(open.findValuesAsText("trailing_offset")).containsExactly("0.0005");

        assertThat(trader.delete(path).text("stop_price")).isEqualTo("0.010094");
        tradeAt("0.01035");
        assertThat(trader.get(path).text("stop_price")).isEqualTo("0.010094");
    }

    @Test
    void shouldPublishOnlyAnIcebergsVisiblePart() {
        final Response iceberg =
                order(seller, "sell", "\"type\":\"limit\",\"quantity\":10,\"price\":0.0110,\"display_quantity\":2");
        assertThat(iceberg.text("display_quantity")).isEqualTo("2");
        assertThat(iceberg.text("remaining_quantity")).isEqualTo("10");
        awaitBook("asks", "[[\"0.011\",\"2\"]]");

        final Response taken = order(buyer, "buy", "\"type\":\"limit\",\"quantity\":3,\"price\":0.0110");
        assertThat(taken.text("status")).isEqualTo("filled");
        assertThat(taken.json().get("fills")).hasSize(2);
        final Response left = seller.get("/api/v1/orders/" + iceberg.text("order_id"));
        assertThat(left.text("remaining_quantity")).isEqualTo("7");
        assertThat(left.text("filled_quantity")).isEqualTo("3");
        awaitBook("asks", "[[\"0.011\",\"1\"]]");
    }

    @Test
    void shouldHandleFillOrKillAndDayOrdersAndRefuseAPastExpiry() {
        order(seller, "sell", "\"type\":\"limit\",\"quantity\":2,\"price\":0.0110");
        final Response killed =
                order(buyer, "buy", "\"type\":\"limit\",\"quantity\":3,\"price\":0.0110,\"time_in_force\":\"fok\"");
        assertThat(killed.status()).isEqualTo(201);
        assertThat(killed.text("status")).isEqualTo("cancelled");
        assertThat(killed.text("cancel_reason")).isEqualTo("fill_or_kill");
        assertThat(killed.text("filled_quantity")).isEqualTo("0");

        final Response day =
                order(buyer, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":0.0090,\"time_in_force\":\"DAY\"");
        assertThat(day.text("expire_time")).endsWith("T00:00:00.000000Z");
        assertThat(order(
                                buyer,
                                "buy",
                                "\"type\":\"limit\",\"quantity\":1,\"price\":0.0091,\"time_in_force\":\"GTD\","
                                        + "\"expire_time\":1000000000000")
                        .code())
                .isEqualTo("INVALID_EXPIRE_TIME");
    }

    @Test
    @Slow
    void shouldExpireAnOrderByTheClustersClock() {
        final Duration lifetime = Duration.ofSeconds(20);
        try (Exchange exchange = Exchange.launch(1);
                EdgeGateway own = exchange.gateway(ctx -> {})) {
            final RestClient client = new RestClient(own.restPort());
            final Response expiring = client.post(
                    "/api/v1/orders",
                    "{\"symbol\":\"DEC/BTC\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":1,\"price\":0.0091,"
                            + "\"time_in_force\":\"GTD\",\"expire_time\":\""
                            + Instant.now().plus(lifetime) + "\"}");
            assertThat(expiring.status()).isEqualTo(201);
            assertThat(expiring.text("status")).isEqualTo("new");

            exchange.cluster().advanceTime(lifetime);

            assertThat(awaitStatus(client, expiring, "expired").text("cancel_reason"))
                    .isEqualTo("expired");
        }
    }

    @Test
    void shouldRejectPostOnlyThatWouldTakeAndAReduceOnlyOrderWithoutAPosition() {
        order(seller, "sell", "\"type\":\"limit\",\"quantity\":2,\"price\":0.0110");
        final Response takes =
                order(buyer, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":0.0110,\"post_only\":true");
        assertThat(takes.status()).isEqualTo(422);
        assertThat(takes.code()).isEqualTo("POST_ONLY_WOULD_TAKE");
        final Response rests =
                order(buyer, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":0.0109,\"post_only\":true");
        assertThat(rests.json().get("post_only").asBoolean()).isTrue();
        final Response nothing =
                order(rest.as(15008), "sell", "\"type\":\"limit\",\"quantity\":1,\"price\":0.02,\"reduce_only\":true");
        assertThat(nothing.status()).isEqualTo(422);
        assertThat(nothing.code()).isEqualTo("NO_POSITION_TO_REDUCE");
    }

    @Test
    void shouldBuyForAnAmountFeesIncluded() {
        order(seller, "sell", "\"type\":\"limit\",\"quantity\":100,\"price\":0.0100");
        final Response response = order(buyer, "buy", "\"type\":\"market\",\"quote_amount\":\"0.5\"");
        assertThat(response.status()).isEqualTo(201);
        assertThat(response.text("status")).isEqualTo("filled");
        // A quantity of 50 would cost 0.5 plus 0.001 in fees.
        assertThat(response.text("filled_quantity")).isEqualTo("49");
        assertThat(response.text("quote_amount")).isEqualTo("0.5");
        assertThat(order(buyer, "buy", "\"type\":\"market\",\"quote_amount\":0.001")
                        .code())
                .isEqualTo("INVALID_QUOTE_AMOUNT");
    }

    @Test
    void shouldApplyTheOrdersSelfTradeMode() {
        final Response resting = order(trader, "sell", "\"type\":\"limit\",\"quantity\":3,\"price\":0.0110");
        final Response decrementing = order(
                trader,
                "buy",
                "\"type\":\"limit\",\"quantity\":1,\"price\":0.0110,"
                        + "\"self_trade_prevention\":\"decrement-and-cancel\"");
        assertThat(decrementing.text("self_trade_prevention")).isEqualTo("decrement_and_cancel");
        assertThat(decrementing.text("status")).isEqualTo("cancelled");
        final String path = "/api/v1/orders/" + resting.text("order_id");
        assertThat(trader.get(path).text("quantity")).isEqualTo("2");
        assertThat(trader.get(path).text("remaining_quantity")).isEqualTo("2");

        final Response winning = order(
                trader,
                "buy",
                "\"type\":\"limit\",\"quantity\":1,\"price\":0.0110,\"self_trade_prevention\":\"CANCEL_OLDEST\"");
        assertThat(winning.text("status")).isEqualTo("new");
        assertThat(trader.get(path).text("cancel_reason")).isEqualTo("self_trade");
    }

    @Test
    void shouldCancelOneLegWithTheOther() {
        final String body = "{\"symbol\":\"DEC15/BTC15\",\"side\":\"sell\",\"quantity\":2,\"price\":0.0110,"
                + "\"stop_price\":0.0090,\"stop_limit_price\":0.0089,\"client_order_id\":\"take\","
                + "\"stop_client_order_id\":\"stop\"}";
        final Response pair = trader.post("/api/v1/orders/oco", body);
        assertThat(pair.status()).isEqualTo(201);
        final JsonNode limit = pair.json().get("orders").get(0);
        final JsonNode stop = pair.json().get("orders").get(1);
        assertThat(limit.get("type").asText()).isEqualTo("limit");
        assertThat(stop.get("type").asText()).isEqualTo("stop_limit");
        assertThat(limit.get("linked_order_id").asText())
                .isEqualTo(stop.get("order_id").asText());
        assertThat(stop.get("linked_order_id").asText())
                .isEqualTo(limit.get("order_id").asText());
        assertThat(stop.get("waiting_for_trigger").asBoolean()).isTrue();
        final JsonNode risk = trader.get("/api/v1/account/risk").json();
        assertThat(risk.get("open_orders").asInt()).isEqualTo(2);
        assertThat(risk.get("waiting_orders").asInt()).isEqualTo(1);

        order(buyer, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":0.0110");
        awaitStatus(trader, limit.get("order_id").asText(), "partially_filled");
        assertThat(trader.get("/api/v1/orders/" + stop.get("order_id").asText()).text("remaining_quantity"))
                .isEqualTo("1");

        order(buyer, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":0.0110");
        assertThat(awaitStatus(trader, stop.get("order_id").asText(), "cancelled")
                        .text("cancel_reason"))
                .isEqualTo("oco");

        final Response wrong = trader.post("/api/v1/orders/oco", body.replace("0.0090", "0.0120"));
        assertThat(wrong.status()).isEqualTo(400);
        assertThat(wrong.code()).isEqualTo("INVALID_OCO");
    }

    @Test
    void shouldCollectOrdersInAnAuctionAndTradeThemAtOnePrice() {
        SANDBOX.exchange().operate(TestCommands.setInstrumentStatus(DEC_BTC, InstrumentStatus.AUCTION));
        final Response sold;
        try {
            order(seller, "sell", "\"type\":\"limit\",\"quantity\":3,\"price\":0.0094");
            assertThat(order(buyer, "buy", "\"type\":\"market\",\"quantity\":1").code())
                    .isEqualTo("INSTRUMENT_IN_AUCTION");
            sold = order(buyer, "buy", "\"type\":\"limit\",\"quantity\":5,\"price\":0.0105");
            assertThat(sold.text("status")).isEqualTo("new");
            await().untilAsserted(() -> {
                final JsonNode auction =
                        rest.get("/api/v1/market/DEC15-BTC15/auction").json();
                assertThat(auction.get("status").asText()).isEqualTo("auction");
                assertThat(auction.get("indicative_price").asText()).isEqualTo("0.0105");
                assertThat(auction.get("indicative_volume").asText()).isEqualTo("3");
                assertThat(auction.get("surplus").asText()).isEqualTo("2");
            });
        } finally {
            SANDBOX.exchange().operate(TestCommands.setInstrumentStatus(DEC_BTC, InstrumentStatus.OPEN));
        }
        final Response filled = awaitStatus(buyer, sold, "partially_filled");
        assertThat(filled.json().get("fills").get(0).get("auction").asBoolean()).isTrue();
        assertThat(filled.json().get("fills").get(0).get("price").asText()).isEqualTo("0.0105");
        await().until(() -> rest.get("/api/v1/market/DEC15-BTC15/auction")
                .json()
                .get("indicative_price")
                .isNull());
    }

    /** Sets the last price with a trade that fills both orders. */
    private void tradeAt(final String price) {
        assertThat(order(seller, "sell", "\"type\":\"limit\",\"quantity\":1,\"price\":" + price)
                        .status())
                .isEqualTo(201);
        assertThat(order(buyer, "buy", "\"type\":\"limit\",\"quantity\":1,\"price\":" + price)
                        .text("status"))
                .isEqualTo("filled");
    }

    private static Response order(final RestClient client, final String side, final String fields) {
        return client.post("/api/v1/orders", "{\"symbol\":\"DEC15/BTC15\",\"side\":\"" + side + "\"," + fields + "}");
    }

    private static Response awaitStatus(final RestClient client, final Response placed, final String status) {
        return awaitStatus(client, placed.text("order_id"), status);
    }

    private static Response awaitStatus(final RestClient client, final String orderId, final String status) {
        return await().until(() -> client.get("/api/v1/orders/" + orderId), order -> order.text("status")
                .equals(status));
    }

    private static void awaitBook(final String side, final String levels) {
        await().untilAsserted(() -> assertThat(rest.get("/api/v1/market/DEC15-BTC15/orderbook")
                        .json()
                        .get(side)
                        .toString())
                .isEqualTo(levels));
    }
}
