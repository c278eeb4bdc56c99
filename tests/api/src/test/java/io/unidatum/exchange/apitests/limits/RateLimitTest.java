package io.unidatum.exchange.apitests.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.apitests.fixtures.SpotApiClient;
import io.unidatum.exchange.apitests.fixtures.StandInAdapter;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the order rate limits of the gateway and of an account. */
class RateLimitTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(29);

    private static final String ORDER =
            "{\"symbol\":\"BTC29/USD\",\"side\":\"buy\",\"type\":\"limit\",\"quantity\":0.01,\"price\":1}";

    private final AtomicLong nowNs = new AtomicLong();

    @Test
    void shouldAnswer429WithRetryAfterBeyondTheGatewaysLimit() {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.maxOrdersPerSecond = 3;
            ctx.nanoClock = nowNs::get;
        })) {
            final RestClient rest = SANDBOX.rest(gateway);
            final Response refused = exceed(rest.as(29006), 3);

            assertThat(refused.status()).isEqualTo(429);
            assertThat(refused.code()).isEqualTo("RATE_LIMITED");
            assertThat(Integer.parseInt(refused.header("Retry-After"))).isEqualTo(1);
            assertThat(rest.as(29006).get("/api/v1/orders?status=open").status())
                    .isEqualTo(200);

            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertThat(exceed(rest.as(29006), 3).status()).isEqualTo(429);
        }
    }

    @Test
    void shouldLimitOneAccountAndNotTheOthers() {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.maxOrdersPerSecondPerAccount = 2;
            ctx.nanoClock = nowNs::get;
        })) {
            final RestClient rest = SANDBOX.rest(gateway);

            assertThat(exceed(rest.as(29006), 2)
                            .json()
                            .get("error")
                            .get("message")
                            .asText())
                    .contains("your account");
            final Response other = rest.as(29007).post("/api/v1/orders", ORDER);
            assertThat(other.status()).isEqualTo(201);
        }
    }

    @Test
    @Slow
    void shouldCountAnOrderOnceHoweverOftenTheGatewayTriesIt() {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.maxOrdersPerSecondPerAccount = 4;
            ctx.nanoClock = nowNs::get;
        })) {
            final RestClient rest = SANDBOX.rest(gateway);

            final Response amendment =
                    rest.put("/api/v3/order/amend/keepPriority?symbol=DEC29USD&orderId=999999999&newQty=1", null);
            assertThat(amendment.header("X-MBX-ORDER-COUNT-1S")).isEqualTo("1");
            // Each repetition of a rejected order is executed as a new attempt.
            for (int i = 0; i < 3; i++) {
                final Response refused = rest.post(
                        "/api/v3/order?"
                                + SpotApiClient.limit("DEC29USD", "BUY", "1", "1.00001", "&newClientOrderId=tried"),
                        null);
                assertThat(refused.text("msg")).isEqualTo("Filter failure: PRICE_FILTER");
            }
        }
    }

    @Test
    @Slow
    void shouldReturnARetrysOutcomeEvenAboveLimit() {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.maxOrdersPerSecondPerAccount = 3;
            ctx.nanoClock = nowNs::get;
        })) {
            final RestClient rest = SANDBOX.rest(gateway).as(29008);
            final RestClient keyed = rest.with("Idempotency-Key", "lost");
            final String batch = "{\"orders\":[%s]}";
            final String spot = SpotApiClient.limit("DEC29USD", "BUY", "1", "1", "&newClientOrderId=lost");
            final SpotApiClient signer =
                    new SpotApiClient(gateway.restPort(), SANDBOX.exchange().createApiKey(29008, true, true));
            final String orderId = keyed.post("/api/v1/orders", ORDER).text("order_id");
            keyed.post("/api/v1/orders/batch", batch.formatted(ORDER));
            final String spotId = signer.send("POST", "order", spot).text("orderId");
            assertThat(rest.post("/api/v1/orders", ORDER).status()).isEqualTo(429);

            assertThat(keyed.post("/api/v1/orders", ORDER).text("order_id")).isEqualTo(orderId);
            assertThat(keyed.post("/api/v1/orders/batch", batch.formatted(ORDER))
                            .json()
                            .findValuesAsText("replayed"))
                    .containsExactly("true");
            assertThat(signer.send("POST", "order", spot).text("orderId")).isEqualTo(spotId);

            // Reusing an idempotency key must not let new orders bypass the limit.
            assertThat(keyed.post("/api/v1/orders/batch", batch.formatted(ORDER + "," + ORDER))
                            .status())
                    .isEqualTo(429);
            assertThat(signer.send("POST", "order", spot + "2").status()).isEqualTo(429);
            assertThat(rest.get("/api/v1/orders").json().get("orders")).hasSize(3);
        }
    }

    @Test
    @Slow
    void shouldLimitEvenRejectedWithdrawalsButAnswerARetry() {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.nanoClock = nowNs::get;
            SANDBOX.books().configure(ctx);
            StandInAdapter.configure(ctx);
        })) {
            final RestClient rest = SANDBOX.rest(gateway).as(29006);
            final RestClient keyed = rest.with("Idempotency-Key", "withdrawal");
            final String path = "/api/v1/account/withdrawals";
            final String body = "{\"asset\":\"BTC29\",\"amount\":\"1\",\"address\":\"somewhere\"}";
            assertThat(keyed.post(path, body).code()).isEqualTo("WITHDRAWALS_DISABLED");
            for (int i = 1; i < 100; i++) {
                assertThat(rest.post(path, body).code()).isEqualTo("WITHDRAWALS_DISABLED");
            }

            assertThat(rest.post(path, body).code()).isEqualTo("RATE_LIMITED");

            assertThat(keyed.post(path, body).code()).isEqualTo("WITHDRAWALS_DISABLED");
            assertThat(rest.as(29007).post(path, body).code()).isEqualTo("WITHDRAWALS_DISABLED");
            assertThat(rest.post("/api/v1/orders", ORDER).status()).isEqualTo(201);
        }
    }

    @Test
    @Slow
    void shouldGiveCancelsOfWithdrawalsALimitOfTheirOwn() {
        try (EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.nanoClock = nowNs::get;
            StandInAdapter.configure(ctx);
        })) {
            final RestClient rest = SANDBOX.rest(gateway).as(29006);
            final String path = "/api/v1/account/withdrawals";
            final String body = "{\"asset\":\"BTC29\",\"amount\":\"1\",\"address\":\"somewhere\"}";
            for (int i = 0; i < 100; i++) {
                rest.post(path, body);
            }
            assertThat(rest.post(path, body).code()).isEqualTo("RATE_LIMITED");

            // The cluster has no such open withdrawal, and only the ledger could say whether it has ended.
            for (int i = 0; i < 100; i++) {
                assertThat(rest.delete(path + "/999999").code()).isEqualTo("LEDGER_UNAVAILABLE");
            }

            assertThat(rest.delete(path + "/999999").code()).isEqualTo("RATE_LIMITED");
            assertThat(rest.as(29007).delete(path + "/999999").code()).isEqualTo("LEDGER_UNAVAILABLE");
        }
    }

    /** Uses up a limit and returns the response to one more order. */
    private static Response exceed(final RestClient client, final int limit) {
        for (int i = 0; i < limit; i++) {
            assertThat(client.post("/api/v1/orders", ORDER).status()).isEqualTo(201);
        }
        return client.post("/api/v1/orders", ORDER);
    }
}
