package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.Exchange;
import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.runtime.time.SlewedClock;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.HighResolutionClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Trades through a gateway while every clock is right, and the exchange's time is hours ahead of them. */
@Slow
class TradingWithTimeAheadTest {
    private static final long SIGNING = 1001;
    private static final long GUARDED = 1002;
    private static final long LIMITED = 1003;
    private static final Duration LEAD = Duration.ofHours(8);
    private static final String ORDERS = "/api/v1/orders";
    private static final String ORDER =
            RestClient.object("'symbol':'DEC/USD','side':'buy','type':'limit','quantity':1,'price':100");
    private static final AtomicLong OFFSET_NS = new AtomicLong();

    private static Exchange exchange;
    private static long apiKey;
    private static int port;

    @BeforeAll
    static void launch() {
        exchange = Exchange.launchNode(ctx -> ctx.clock =
                new SlewedClock(() -> HighResolutionClock.epochNanos() + OFFSET_NS.get(), System::nanoTime));
        apiKey = exchange.createApiKey(SIGNING, true, true);
        exchange.operate(LIMITED, command -> command.setAccount()
                .status(AccountStatus.ACTIVE)
                .feeTier((short) 0)
                .maxOpenOrders(0)
                .maxOrdersPerSecond(1)
                .reason("test"));
        restartWithClockAhead(LEAD);
        // A session is logged before it opens, so this leaves an entry with the wrong time in the log.
        exchange.cluster().connect(exchange.cluster().operatorKey()).close();
        restartWithClockAhead(Duration.ZERO);
        exchange.parts().startPublisher(ctx -> {});
        port = exchange.gateway(ctx -> {}).restPort();
    }

    @AfterAll
    static void close() {
        exchange.close();
    }

    @Test
    void shouldAcceptOrdersThatBearTheTrueTime() {
        final Response placed = new RestClient(port).signed(apiKey, "POST", ORDERS, ORDER, null);
        final Response spot = new SpotApiClient(port, apiKey)
                .send("POST", "order", SpotApiClient.limit("BUY", "1", "100", "&recvWindow=20000"));

        assertThat(placed.status()).as("%s", placed.json()).isEqualTo(201);
        assertThat(Instant.parse(placed.text("created_at")))
                .isAfter(Instant.now().plus(LEAD.minusHours(1)));
        assertThat(spot.status()).as("%s", spot.json()).isEqualTo(200);
    }

    @Test
    void shouldFireADeadManTimer() {
        final RestClient trader = new RestClient(port).as(GUARDED);
        final String order = ORDERS + "/" + trader.post(ORDERS, ORDER).text("order_id");

        assertThat(trader.post("/api/v1/account/cancel-all-after", RestClient.object("'timeout_ms':1000"))
                        .status())
                .isEqualTo(200);

        await("the timer").until(() -> trader.get(order).text("cancel_reason").equals("dead_man"));
    }

    @Test
    void shouldRenewAnAccountsRateLimit() {
        final RestClient trader = new RestClient(port).as(LIMITED);

        await("the limit").until(() -> trader.post(ORDERS, ORDER).code().equals("RATE_LIMITED"));
        await("the next period").until(() -> trader.post(ORDERS, ORDER).status() == 201);
    }

    private static void restartWithClockAhead(final Duration lead) {
        exchange.cluster().stop(0);
        OFFSET_NS.set(lead.toNanos());
        exchange.cluster().start(0);
        exchange.cluster().awaitLeader();
    }
}
