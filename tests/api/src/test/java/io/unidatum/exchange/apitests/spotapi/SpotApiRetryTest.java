package io.unidatum.exchange.apitests.spotapi;

import static io.unidatum.exchange.apitests.fixtures.SpotApiClient.code;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests retries that use the same client order id with a new timestamp and signature. */
@Slow
class SpotApiRetryTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(22);

    /** After this delay, the timestamp proves that a request is not a copy of the earlier one. */
    private static final long LATER_MS = 1_500;

    /** A client's clock may be up to a second ahead. */
    private static final long AHEAD_MS = 900;

    private static EdgeGateway gateway;
    private static SpotApiClient trader;
    private static SpotApiClient other;

    @BeforeAll
    static void start() {
        final long key = SANDBOX.exchange().createApiKey(22007, true, true);
        final long otherKey = SANDBOX.exchange().createApiKey(22008, true, true);
        gateway = SANDBOX.sharedGateway();
        trader = new SpotApiClient(gateway.restPort(), key);
        other = new SpotApiClient(gateway.restPort(), otherKey);
    }

    @AfterEach
    void cancelAll() {
        trader.send("DELETE", "openOrders", "symbol=DEC22USD");
        other.send("DELETE", "openOrders", "symbol=DEC22USD");
    }

    @Test
    void shouldAnswerWithTheSameOrderWhileItIsOpen() {
        final String order = limit("BUY", "1", "50", "&newClientOrderId=open");

        final Response first = trader.send("POST", "order", order);
        final Response again = trader.send("POST", "order", order);

        assertThat(first.status()).isEqualTo(200);
        assertThat(id(again)).isEqualTo(id(first));
        assertThat(trader.send("GET", "openOrders", "symbol=DEC22USD").json()).hasSize(1);
        assertThat(trader.send("POST", "order", limit("BUY", "1", "51", "&newClientOrderId=open"))
                        .text("msg"))
                .isEqualTo("Duplicate order sent.");
    }

    @Test
    void shouldReportAFilledOrderOnARetry() {
        other.send("POST", "order", limit("SELL", "5", "52", ""));
        final String order = "symbol=DEC22USD&side=BUY&type=MARKET&quantity=1&newClientOrderId=filled";

        final Response first = trader.send("POST", "order", order);
        final Response again = trader.sendAt(System.currentTimeMillis() + AHEAD_MS, "POST", "order", order);

        assertThat(first.text("status")).isEqualTo("FILLED");
        assertThat(id(again)).isEqualTo(id(first));
        assertThat(again.text("status")).isEqualTo("FILLED");
        assertThat(other.send("GET", "openOrders", "symbol=DEC22USD")
                        .json()
                        .get(0)
                        .get("executedQty")
                        .asText())
                .isEqualTo("1.00000000");
        final Response another =
                trader.send("POST", "order", "symbol=DEC22USD&side=BUY&type=MARKET&quantity=2&newClientOrderId=filled");
        assertThat(id(another)).isGreaterThan(id(first));
    }

    @Test
    void shouldPlaceAnOrderAgainIfItWasCancelledWithoutAFill() {
        final String order = limit("BUY", "1", "53", "&newClientOrderId=again");
        final long signedMs = System.currentTimeMillis();
        final Response first = trader.sendAt(signedMs, "POST", "order", order);
        final long answeredMs = System.currentTimeMillis();
        trader.send("DELETE", "order", "symbol=DEC22USD&orderId=" + id(first));

        // Replay the identical request, as an eavesdropper could.
        final Response replayed = trader.sendAt(signedMs, "POST", "order", order);
        assertThat(replayed.text("msg")).isEqualTo("Duplicate order sent.");
        final long laterMs = timestampAfter(answeredMs);
        final Response second = trader.sendAt(laterMs, "POST", "order", order);
        final Response again = trader.sendAt(laterMs + 1, "POST", "order", order);

        assertThat(second.status()).as(second.json().toString()).isEqualTo(200);
        assertThat(id(second)).isGreaterThan(id(first));
        assertThat(id(again)).isEqualTo(id(second));
        assertThat(trader.send("GET", "openOrders", "symbol=DEC22USD").json()).hasSize(1);
    }

    @Test
    void shouldResubmitARejectedOrder() {
        other.send("POST", "order", limit("SELL", "1", "54", ""));
        final String order = "symbol=DEC22USD&side=BUY&type=LIMIT_MAKER&quantity=1&price=54&newClientOrderId=refused";
        final long signedMs = System.currentTimeMillis();
        assertThat(code(trader.sendAt(signedMs, "POST", "order", order))).isEqualTo(-2010);
        final long answeredMs = System.currentTimeMillis();
        other.send("DELETE", "openOrders", "symbol=DEC22USD");

        assertThat(code(trader.sendAt(signedMs, "POST", "order", order))).isEqualTo(-2010);
        final long laterMs = timestampAfter(answeredMs);
        final Response placed = trader.sendAt(laterMs, "POST", "order", order);
        final Response again = trader.sendAt(laterMs + 1, "POST", "order", order);

        assertThat(placed.status()).as(placed.json().toString()).isEqualTo(200);
        assertThat(id(again)).isEqualTo(id(placed));
    }

    @Test
    void shouldTryAgainAListThatWasRefusedForLackOfFunds() {
        final String list = "symbol=DEC22USD&side=SELL&quantity=6000&price=110&stopPrice=10&listClientOrderId=poor";
        assertThat(trader.send("POST", "order", limit("SELL", "6000", "120", ""))
                        .status())
                .isEqualTo(200);
        assertThat(trader.send("POST", "order/oco", list).text("msg")).contains("insufficient balance");
        final long answeredMs = System.currentTimeMillis();
        trader.send("DELETE", "openOrders", "symbol=DEC22USD");

        final Response placed = trader.sendAt(timestampAfter(answeredMs), "POST", "order/oco", list);

        assertThat(placed.text("listOrderStatus")).isEqualTo("EXECUTING");
        assertThat(trader.send("GET", "openOrders", "symbol=DEC22USD").json()).hasSize(2);
    }

    @Test
    void shouldRecogniseAListByTheIdOfAnyOfItsOrders() {
        final String list = "symbol=DEC22USD&side=SELL&quantity=1&price=54&stopPrice=10&stopClientOrderId=only";
        final Response first = trader.send("POST", "order/oco", list);
        other.send("POST", "order", limit("BUY", "1", "54", ""));

        final Response again = trader.sendAt(System.currentTimeMillis() + AHEAD_MS, "POST", "order/oco", list);

        assertThat(again.text("orderListId")).isEqualTo(first.text("orderListId"));
        assertThat(again.text("listOrderStatus")).isEqualTo("ALL_DONE");
    }

    @Test
    void shouldRecogniseASaleByAmountThatEmptiedTheBook() {
        other.send("POST", "order", limit("BUY", "1", "52", ""));
        final String sale = "symbol=DEC22USD&side=SELL&type=MARKET&quoteOrderQty=52&newClientOrderId=all";
        final Response first = trader.send("POST", "order", sale);

        assertThat(first.text("status")).isEqualTo("FILLED");
        assertThat(id(trader.send("POST", "order", sale))).isEqualTo(id(first));
    }

    @Test
    void shouldNotDuplicateAListUnderAReusedIdAfterItsStopWasMoved() {
        final String list = "symbol=DEC22USD&listClientOrderId=moved&workingType=LIMIT&workingSide=BUY&workingPrice=52"
                + "&workingQuantity=1&pendingSide=SELL&pendingQuantity=1&pendingType=STOP_LOSS&pendingStopPrice=10";
        trader.send("POST", "orderList/oto", list);
        trader.send("DELETE", "openOrders", "symbol=DEC22USD");
        other.send("POST", "order", limit("SELL", "2", "52", ""));
        final Response second =
                trader.sendAt(timestampAfter(System.currentTimeMillis()), "POST", "orderList/oto", list);
        final String stop = "/api/v1/orders/" + second.json().at("/orders/1/orderId");
        assertThat(SANDBOX.rest().as(22007).put(stop, "{\"stop_price\":11}").status())
                .isEqualTo(200);

        final Response again = trader.sendAt(timestampAfter(System.currentTimeMillis()), "POST", "orderList/oto", list);

        assertThat(again.text("orderListId")).isEqualTo(second.text("orderListId"));
    }

    @Test
    void shouldNotDoubleAnOrderUnderAReusedIdThatWasRepricedAndFilled() {
        final String order = limit("BUY", "1", "51", "&newClientOrderId=repriced");
        trader.send("POST", "order", order);
        trader.send("DELETE", "openOrders", "symbol=DEC22USD");
        other.send("POST", "order", limit("SELL", "1", "52", ""));
        final Response second = trader.sendAt(timestampAfter(System.currentTimeMillis()), "POST", "order", order);
        assertThat(SANDBOX.rest()
                        .as(22007)
                        .put("/api/v1/orders/" + id(second), "{\"price\":52}")
                        .text("status"))
                .isEqualTo("filled");

        final Response again = trader.sendAt(timestampAfter(System.currentTimeMillis()), "POST", "order", order);

        assertThat(id(again)).isEqualTo(id(second));
        assertThat(again.text("status")).isEqualTo("FILLED");
    }

    @Test
    void shouldPlaceAgainAfterADifferentOrderHasTradedUnderTheSameId() {
        final String order = limit("BUY", "1", "51", "&newClientOrderId=shared");
        trader.send("POST", "order", order);
        trader.send("DELETE", "openOrders", "symbol=DEC22USD");
        other.send("POST", "order", limit("SELL", "1", "52", ""));
        final Response different = trader.send("POST", "order", limit("BUY", "1", "52", "&newClientOrderId=shared"));
        assertThat(different.text("status")).isEqualTo("FILLED");

        final Response placed = trader.sendAt(timestampAfter(System.currentTimeMillis()), "POST", "order", order);

        assertThat(id(placed)).isGreaterThan(id(different));
        assertThat(trader.send("GET", "openOrders", "symbol=DEC22USD").json()).hasSize(1);
    }

    private static long id(final Response response) {
        return response.json().path("orderId").asLong();
    }

    private static String limit(final String side, final String quantity, final String price, final String more) {
        return SpotApiClient.limit("DEC22USD", side, quantity, price, more);
    }

    private static long timestampAfter(final long answeredMs) {
        return await().until(() -> System.currentTimeMillis() + AHEAD_MS, timeMs -> timeMs > answeredMs + LATER_MS);
    }
}
