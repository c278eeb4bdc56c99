package io.unidatum.exchange.apitests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.fixtures.web.ApiDescription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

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
