package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.WsClient;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the options of exit orders reach the cluster over each protocol, and that linked exits can be amended.
 */
class ExitOptionsTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(88);

    private static final String ORDERS = "/api/v1/orders";

    @Test
    void shouldMoveAndShrinkAPersistentStopLoss() {
        final RestClient trader = SANDBOX.rest();
        final RestClient.Response placed = trader.post(ORDERS, """
                {"symbol":"DEC88/USD","side":"buy","type":"limit","quantity":5,"price":100,
                "take_profit":{"price":110,"self_trade_prevention":"cancel_both"},
                "stop_loss":{"stop_price":95,"persistent":true,"keep_on_disconnect":true}}""");
        assertThat(new ApiDescription().differences("POST", ORDERS, placed.status(), placed.json()))
                .isEmpty();
        final JsonNode exits = placed.json().path("exits");
        assertThat(exits.findValuesAsText("self_trade_prevention")).containsExactly("cancel_both", "cancel_oldest");
        assertThat(exits.get(1).path("keep_on_disconnect").asBoolean()).isTrue();
        final String stop = path(exits.get(1));

        assertThat(trader.put(stop, "{\"stop_price\":96}").text("waiting_for_entry"))
                .isEqualTo("true");
        trader.as(88002).order("sell", "5", "100");
        trader.as(88002).order("buy", "2", "110");
        assertThat(trader.put(stop, "{\"quantity\":1}").json().toString()).contains("only the prices of exits");
        assertThat(trader.put(stop, "{\"stop_price\":101}").text("remaining_quantity"))
                .isEqualTo("3");

        assertThat(trader.delete(path(exits.get(0))).text("cancel_reason")).isEqualTo("user");
        assertThat(trader.delete(stop).text("cancel_reason")).isEqualTo("user");
    }

    @Test
    void shouldProtectAHoldingWithAPersistentPair() {
        final RestClient trader = SANDBOX.rest();
        final RestClient.Response placed = trader.post(ORDERS + "/oco", """
                {"symbol":"DEC88/USD","side":"sell","quantity":5,"price":150,"stop_price":50,"persistent":true}""");
        final JsonNode legs = placed.json().path("orders");

        assertThat(trader.put(path(legs.get(1)), "{\"stop_price\":60}").text("persistent"))
                .isEqualTo("true");
        trader.delete(path(legs.get(1)));

        assertThat(trader.get(path(legs.get(0))).text("cancel_reason")).isEqualTo("oco");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bracket", "pair"})
    void shouldShrinkAStopByDefaultAndEndItWithItsTakeProfit(final String kind) {
        final RestClient trader = SANDBOX.rest();
        final JsonNode legs;
        if (kind.equals("pair")) {
            final String pair = """
                    {"symbol":"DEC88/USD","side":"sell","quantity":10,"price":110,"stop_price":50}""";
            legs = trader.post(ORDERS + "/oco", pair).json().path("orders");
        } else {
            trader.as(88002).order("sell", "10", "100");
            legs = trader.post(ORDERS, """
                    {"symbol":"DEC88/USD","side":"buy","type":"limit","quantity":10,"price":100,
                    "take_profit":{"price":110},"stop_loss":{"stop_price":50}}""").json().path("exits");
        }

        trader.as(88002).order("buy", "1", "110");

        assertThat(trader.put(path(legs.get(1)), "{\"stop_price\":60}").text("remaining_quantity"))
                .isEqualTo("9");
        trader.delete(path(legs.get(0)));
        assertThat(trader.get(path(legs.get(1))).text("cancel_reason")).isEqualTo("oco");
    }

    @ParameterizedTest
    @CsvSource({"'', new", "',\"keep_on_disconnect\":false', cancelled"})
    void shouldKeepAnActiveStopLossThroughADisconnectByDefault(final String option, final String status) {
        final RestClient trader = SANDBOX.rest();
        trader.as(88002).order("sell", "2", "100");
        final JsonNode entry;
        try (WsClient socket = WsClient.connect(SANDBOX.sharedGateway().webSocketPort())) {
            socket.send("{\"type\":\"auth\",\"account\":\"88001\",\"cancel_on_disconnect\":true,\"grace_ms\":0}");
            final String connection =
                    socket.next("authenticated").get("connection_id").asText();
            entry = trader.with("X-Connection-Id", connection)
                    .post(ORDERS, """
                    {"symbol":"DEC88/USD","side":"buy","type":"limit","quantity":5,"price":100,
                    "take_profit":{"price":110},"stop_loss":{"stop_price":50%s}}""".formatted(option))
                    .json();
            socket.send("{\"type\":\"logout\"}").next("logged_out");
        }
        SANDBOX.awaitSeen();

        final String stop = path(entry.path("exits").get(1));
        assertThat(trader.get(path(entry)).text("cancel_reason")).isEqualTo("disconnect");
        assertThat(trader.get(path(entry.path("exits").get(0))).text("status")).isEqualTo("cancelled");
        assertThat(trader.get(stop).text("status")).isEqualTo(status);
        assertThat(trader.get(stop).text("quantity")).isEqualTo("2");
        trader.delete(stop);
    }

    @Test
    void shouldEndTheStopOfASpotApiPairWithTheFirstFillOfItsLimitLeg() {
        final SpotApiClient spot = new SpotApiClient(
                SANDBOX.sharedGateway().restPort(), SANDBOX.exchange().createApiKey(88003, true, true));
        SANDBOX.awaitSeen();
        final long listId = spot.send(
                        "POST",
                        "orderList/oco",
                        "symbol=DEC88USD&side=SELL&quantity=2&aboveType=LIMIT_MAKER&abovePrice=110"
                                + "&belowType=STOP_LOSS&belowStopPrice=50")
                .json()
                .path("orderListId")
                .asLong();

        SANDBOX.rest().as(88002).order("buy", "1", "110");

        final RestClient owner = SANDBOX.rest().as(88003);
        SANDBOX.awaitSeen();
        assertThat(owner.get(ORDERS + "/" + (listId + 1)).text("cancel_reason")).isEqualTo("oco");
        assertThat(owner.delete(ORDERS + "/" + listId).text("cancel_reason")).isEqualTo("user");
    }

    @Test
    void shouldPassRejectIfTriggeredOnToExits() {
        final RestClient seller = SANDBOX.rest().as(88002);
        final JsonNode ask = seller.order("sell", "1", "100").json();

        final RestClient.Response refused = SANDBOX.rest().post(ORDERS, """
                {"symbol":"DEC88/USD","side":"buy","type":"limit","quantity":1,"price":106,
                "stop_loss":{"stop_price":102},"reject_if_triggered":true}""");

        seller.delete(path(ask));
        assertThat(refused.code()).isEqualTo("WOULD_TRIGGER");
    }

    @Test
    void shouldPlaceAndCancelAPersistentPairOverTheSpotApi() {
        final SpotApiClient spot = new SpotApiClient(
                SANDBOX.sharedGateway().restPort(), SANDBOX.exchange().createApiKey(88003, true, true));
        SANDBOX.awaitSeen();
        final long listId = spot.send(
                        "POST",
                        "orderList/oco",
                        "symbol=DEC88USD&side=SELL&quantity=1&aboveType=LIMIT_MAKER&abovePrice=150"
                                + "&belowType=STOP_LOSS&belowStopPrice=50&persistent=true")
                .json()
                .path("orderListId")
                .asLong();
        assertThat(SANDBOX.rest().as(88003).get(ORDERS + "/" + (listId + 1)).text("persistent"))
                .isEqualTo("true");

        final JsonNode cancelled = spot.send("DELETE", "orderList", "symbol=DEC88USD&orderListId=" + listId)
                .json();

        assertThat(cancelled.findValuesAsText("status")).containsExactly("CANCELED", "CANCELED");
    }

    private static String path(final JsonNode order) {
        return ORDERS + "/" + order.path("order_id").asText();
    }
}
