package io.unidatum.exchange.apitests.orders;

import static io.unidatum.exchange.apitests.fixtures.SpotApiClient.code;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The spot API's cancelReplace. Each test has an account of its own, which begins with 100 BTC. */
class CancelReplaceTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(83);

    private static final String REPLACE = "order/cancelReplace";
    private static final String STOP = "&cancelReplaceMode=STOP_ON_FAILURE";
    private static final String ALLOW = "&cancelReplaceMode=ALLOW_FAILURE";
    private static final String SAME_NAME = "&cancelOrigClientOrderId=a&newClientOrderId=a";

    @Test
    void shouldKeepAPairIfTheReplacementCannotBePaidFor() {
        assertPairOutlivesUnfundedReplacement(trader(83001), "BTC83USD");
    }

    private static void assertPairOutlivesUnfundedReplacement(final SpotApiClient trader, final String symbol) {
        final String sell = "symbol=" + symbol + "&side=SELL";
        trader.send(
                "POST",
                "orderList/oco",
                sell + "&quantity=50&aboveType=LIMIT_MAKER&abovePrice=110"
                        + "&belowType=STOP_LOSS&belowStopPrice=95&belowClientOrderId=stop");
        trader.send("POST", "order", sell + "&type=LIMIT&timeInForce=GTC&quantity=50&price=120");
        final String stop = sell + "&type=STOP_LOSS&stopPrice=97&cancelOrigClientOrderId=stop" + STOP;

        assertThat(code(trader.send("POST", REPLACE, stop + "&quantity=60"))).isEqualTo(-2010);
        assertThat(trader.send("GET", "openOrders", "symbol=" + symbol).json()).hasSize(3);
        assertThat(results(trader.send("POST", REPLACE, stop + "&quantity=50"))).isEqualTo("200 SUCCESS SUCCESS");
        assertThat(trader.send("GET", "openOrders", "symbol=" + symbol).json()).hasSize(2);
    }

    @Test
    void shouldReportBothOrdersOfOneNameAlsoToARetry() {
        final SpotApiClient trader = trader(83002);
        final JsonNode old =
                trader.send("POST", "order", bid(10) + "&newClientOrderId=a").json();

        final JsonNode first =
                trader.send("POST", REPLACE, bid(11) + STOP + SAME_NAME).json();
        final JsonNode retry =
                trader.send("POST", REPLACE, bid(11) + STOP + SAME_NAME).json();

        assertThat(first.at("/cancelResponse/orderId")).isEqualTo(old.get("orderId"));
        assertThat(first.findValuesAsText("status")).containsExactly("CANCELED", "NEW");
        assertThat(retry).isEqualTo(first);
    }

    @Test
    @Slow
    void shouldMoveAnOrderBackToAPriceThatItHad() {
        final SpotApiClient trader = trader(83003);
        trader.send("POST", "order", bid(10) + "&newClientOrderId=a");
        trader.send("POST", REPLACE, bid(11) + STOP + SAME_NAME);
        trader.send("POST", REPLACE, bid(12) + STOP + SAME_NAME);

        // The request is rejected until its timestamp is late enough to rule out a replay of the earlier, identical
        // request.
        await().until(() ->
                trader.send("POST", REPLACE, bid(11) + STOP + SAME_NAME).status() == 200);

        assertThat(open(trader).findValuesAsText("price")).containsExactly("11.00000000");
    }

    @Test
    @Slow
    void shouldPlaceOnceWithoutACancelIfThatIsAllowed() {
        final SpotApiClient trader = trader(83004);

        final Response first = trader.send("POST", REPLACE, bid(10) + ALLOW + SAME_NAME);
        final long placedMs = first.json().findValue("transactTime").asLong();
        // After this delay, a rejected request can be retried with a new signature.
        await().until(() -> System.currentTimeMillis() > placedMs + 1_200);

        assertThat(results(first)).isEqualTo("409 FAILURE SUCCESS");
        assertThat(trader.send("POST", REPLACE, bid(10) + ALLOW + SAME_NAME).json())
                .isEqualTo(first.json());
    }

    @Test
    void shouldObeyCancelRestrictions() {
        final SpotApiClient trader = trader(83005);
        trader.send("POST", "order", bid(10) + "&newClientOrderId=a");
        final String only = bid(11) + STOP + SAME_NAME + "&cancelRestrictions=ONLY_";

        final Response refused = trader.send("POST", REPLACE, only + "PARTIALLY_FILLED");

        assertThat(results(refused)).isEqualTo("400 FAILURE NOT_ATTEMPTED");
        assertThat(refused.json().toString()).contains("cancel restrictions");
        assertThat(results(trader.send("POST", REPLACE, only + "NEW"))).isEqualTo("200 SUCCESS SUCCESS");
    }

    @Test
    void shouldCancelBeyondTheRateLimitOnlyIfAskedAndCountTestsApart() {
        final EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.maxOrdersPerSecondPerAccount = 1;
            ctx.nanoClock = () -> 0;
        });
        final SpotApiClient trader =
                new SpotApiClient(gateway.restPort(), SANDBOX.exchange().createApiKey(83006, true, true));
        assertThat(trader.send("POST", "order/test", bid(10)).status()).isEqualTo(200);
        assertThat(trader.send("POST", "order/test", bid(10)).status()).isEqualTo(429);
        trader.send("POST", "order", bid(10) + "&newClientOrderId=a");
        final String replace = bid(11) + STOP + SAME_NAME;

        assertThat(trader.send("POST", REPLACE, replace).status()).isEqualTo(429);
        assertThat(open(trader)).hasSize(1);
        assertThat(results(trader.send("POST", REPLACE, replace + "&orderRateLimitExceededMode=CANCEL_ONLY")))
                .isEqualTo("409 SUCCESS FAILURE");
        assertThat(open(trader)).isEmpty();
    }

    private static SpotApiClient trader(final long account) {
        return new SpotApiClient(
                SANDBOX.sharedGateway().restPort(), SANDBOX.exchange().createApiKey(account, true, true));
    }

    private static String bid(final int price) {
        return "symbol=DEC83USD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=" + price;
    }

    private static JsonNode open(final SpotApiClient trader) {
        return trader.send("GET", "openOrders", "symbol=DEC83USD").json();
    }

    private static String results(final Response response) {
        return response.status() + " "
                + response.json().findPath("cancelResult").asText() + " "
                + response.json().findPath("newOrderResult").asText();
    }
}
