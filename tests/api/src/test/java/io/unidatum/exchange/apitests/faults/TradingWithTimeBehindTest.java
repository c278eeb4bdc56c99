package io.unidatum.exchange.apitests.faults;

import static io.unidatum.exchange.apitests.fixtures.SpotApiClient.code;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.runtime.time.SlewedClock;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.HighResolutionClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Sends signed requests while the exchange's time is behind the gateway's clock, as it is after all clocks were stepped
 * forward. The lag must not make a copy look newer than its original, nor a cancel older than its orders.
 */
@Slow
class TradingWithTimeBehindTest {
    private static final String WINDOW = "&recvWindow=20000";
    private static final String ORDER = SpotApiClient.limit("BUY", "1", "100", "&newClientOrderId=once" + WINDOW);
    private static final String SYMBOL = "symbol=DECUSD";

    /** A client's clock may be up to a second ahead. */
    private static final long CLIENT_AHEAD_MS = 990;

    private final AtomicLong lagNs = new AtomicLong();

    private SlewedClock clock;
    private Exchange exchange;
    private SpotApiClient trader;
    private SpotApiClient other;

    @AfterEach
    void close() {
        exchange.close();
    }

    @Test
    void shouldNotPlaceACancelledOrderAgainForACopyOfItsRequest() {
        launchBehind(Duration.ofMillis(1_700));
        final long signedMs = placeAndCancel();

        assertThat(trader.sendAt(signedMs, "POST", "order", ORDER).text("msg")).isEqualTo("Duplicate order sent.");
        assertPlacedWhenSignedAgain(ORDER);
    }

    @Test
    void shouldNotPlaceARejectedOrderForACopyOfItsRequest() {
        launchBehind(Duration.ofMillis(1_700));
        final String order = SYMBOL + "&side=BUY&type=LIMIT_MAKER&quantity=1&price=100&newClientOrderId=once" + WINDOW;
        other.send("POST", "order", SpotApiClient.limit("SELL", "1", "100", ""));
        final long signedMs = System.currentTimeMillis() + CLIENT_AHEAD_MS;
        assertThat(code(trader.sendAt(signedMs, "POST", "order", order))).isEqualTo(-2010);
        assertThat(other.send("DELETE", "openOrders", SYMBOL).json()).hasSize(1);

        assertThat(code(trader.sendAt(signedMs, "POST", "order", order))).isEqualTo(-2010);
        assertPlacedWhenSignedAgain(order);
    }

    @Test
    void shouldRecogniseACopyWhileTheExchangesTimeCatchesUp() {
        launchBehind(Duration.ofSeconds(4));
        final long signedMs = placeAndCancel();
        lagNs.set(0);
        await("the exchange to gain half a second").until(() -> System.currentTimeMillis() > signedMs + 8_000);
        // A response tells the gateway how far the exchange's time has come.
        other.send("POST", "order", SpotApiClient.limit("SELL", "1", "101", ""));

        assertThat(trader.sendAt(signedMs, "POST", "order", ORDER).text("msg")).isEqualTo("Duplicate order sent.");
        assertPlacedWhenSignedAgain(ORDER);
    }

    @Test
    void shouldRecogniseACopyAfterTheExchangesTimeHasJumpedAsAtAnElection() {
        launchBehind(Duration.ofSeconds(4));
        final long signedMs = placeAndCancel();
        lagNs.set(0);
        clock.set(clock.systemTime());
        other.send("POST", "order", SpotApiClient.limit("SELL", "1", "101", ""));

        assertThat(trader.sendAt(signedMs, "POST", "order", ORDER).text("msg")).isEqualTo("Duplicate order sent.");
        assertPlacedWhenSignedAgain(ORDER);
    }

    @Test
    void shouldCancelAllOrdersForARequestThatWasSignedWhileTheMachinesWerePaused() {
        launchBehind(Duration.ofSeconds(4));
        // Before the pause, the exchange's time was the real time.
        final long pausedMs =
                trader.send("POST", "order", ORDER).json().path("transactTime").asLong();

        trader.sendAt(pausedMs + 1_000, "DELETE", "openOrders", SYMBOL + "&recvWindow=1000");

        assertThat(trader.send("GET", "openOrders", SYMBOL).json()).isEmpty();
    }

    private void launchBehind(final Duration lag) {
        lagNs.set(lag.toNanos());
        clock = new SlewedClock(() -> HighResolutionClock.epochNanos() - lagNs.get(), System::nanoTime);
        exchange = Exchange.launchNode(ctx -> ctx.clock = clock);
        final long key = exchange.createApiKey(1001, true, true);
        final long otherKey = exchange.createApiKey(1002, true, true);
        exchange.parts().startPublisher(ctx -> {});
        final int port = exchange.gateway(ctx -> {}).restPort();
        trader = new SpotApiClient(port, key);
        other = new SpotApiClient(port, otherKey);

        // A slow first request would hide how far the client's clock is ahead.
        assertThat(trader.send("POST", "order", SpotApiClient.limit("BUY", "1", "99", ""))
                        .status())
                .isEqualTo(200);
    }

    /** Returns the timestamp with which the order was signed. */
    private long placeAndCancel() {
        final long signedMs = System.currentTimeMillis() + CLIENT_AHEAD_MS;
        assertThat(trader.sendAt(signedMs, "POST", "order", ORDER).text("status"))
                .isEqualTo("NEW");
        assertThat(trader.send("DELETE", "order", SYMBOL + "&origClientOrderId=once")
                        .text("status"))
                .isEqualTo("CANCELED");
        return signedMs;
    }

    private void assertPlacedWhenSignedAgain(final String order) {
        final long laterMs = System.currentTimeMillis() + 2_000;
        await().until(() -> System.currentTimeMillis() > laterMs);

        final Response placed = trader.send("POST", "order", order);

        assertThat(placed.status()).as("%s", placed.json()).isEqualTo(200);
    }
}
