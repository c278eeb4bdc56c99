package io.unidatum.exchange.apitests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.apitests.fixtures.RestClient;
import io.unidatum.exchange.apitests.fixtures.RestClient.Response;
import io.unidatum.exchange.apitests.fixtures.Sandbox;
import io.unidatum.exchange.gateway.EdgeGateway;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the graceful shutdown of a gateway with active clients. */
class DrainTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(25);

    private static final Duration QUIET = Duration.ofSeconds(1);

    private final AtomicLong nowNs = new AtomicLong();

    /** The amount by which the gateway's clock advances on each read. */
    private volatile long stepNs;

    /** Lets the clock advance, because a gateway with a frozen clock would never finish closing. */
    @AfterEach
    void letTimePass() {
        stepNs = QUIET.toNanos() / 20;
    }

    @Test
    void shouldServeUntilItsClientsHaveGone() throws Exception {
        // With this long timeout, the drain can end only because the clients have left.
        final EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.limits.drainQuiet = QUIET;
            ctx.nanoClock = () -> nowNs.addAndGet(stepNs);
            ctx.limits.drainTime = Duration.ofHours(1);
        });
        final RestClient rest = SANDBOX.rest(gateway);
        final AtomicBoolean leaving = new AtomicBoolean();
        final AtomicInteger answered = new AtomicInteger();
        final Thread client = new Thread(() -> {
            // Like a load balancer, keep sending requests until signalled to stop.
            while (!leaving.get()) {
                final Response order = rest.order("buy", "1", "50");
                assertThat(order.status()).isEqualTo(201);
                assertThat(rest.delete("/api/v1/orders/" + order.text("order_id"))
                                .status())
                        .isEqualTo(200);
                answered.incrementAndGet();
            }
        });
        final AtomicInteger broken = new AtomicInteger();
        client.setUncaughtExceptionHandler((thread, failure) -> broken.incrementAndGet());
        client.start();
        await().until(() -> answered.get() > 10);

        final Thread closing = new Thread(gateway::close);
        closing.start();
        await().until(() -> rest.get("/health").json().path("stopping").asBoolean());
        final Response health = rest.get("/health");
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.text("reason")).isEqualTo("this gateway is about to stop: use another one");
        assertThat(health.header("Connection")).isEqualTo("close");
        // Together, these steps exceed the quiet period, which every request restarts.
        for (int i = 0; i < 3; i++) {
            nowNs.addAndGet(QUIET.toNanos() / 2);
            final int before = answered.get();
            await().until(() -> answered.get() > before + 10);
        }
        leaving.set(true);
        client.join();
        letTimePass();
        await().until(() -> !closing.isAlive());
        assertThat(Duration.ofNanos(nowNs.get())).isLessThan(Duration.ofHours(1));
        assertThat(broken).hasValue(0);
    }

    @Test
    @Slow
    void shouldDrainForTwoHealthCheckIntervalsEvenWhenIdle() {
        final EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.tlsByProxy = true;
            ctx.nanoClock = () -> nowNs.addAndGet(stepNs);
        });
        letTimePass();

        gateway.close();

        assertThat(Duration.ofNanos(nowNs.get())).isGreaterThan(Duration.ofSeconds(3));
    }
}
