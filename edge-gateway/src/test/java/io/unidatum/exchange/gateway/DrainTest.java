package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.RestClient.Answer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A gateway that is stopped while its clients are at work. */
class DrainTest {
    @RegisterExtension
    static final Sandbox SANDBOX = new Sandbox(25);

    private static final Duration QUIET = Duration.ofSeconds(1);

    private final AtomicLong nowNs = new AtomicLong();

    /** How far the gateway's clock moves each time that it is read. */
    private volatile long stepNs;

    /** A gateway whose clock stands still would never finish closing. */
    @AfterEach
    void letTimePass() {
        stepNs = QUIET.toNanos() / 20;
    }

    @Test
    void shouldServeUntilItsClientsHaveGone() throws Exception {
        // The clients' leaving ends the drain, not its limit.
        final EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.limits.drainQuiet = QUIET;
            ctx.nanoClock = () -> nowNs.addAndGet(stepNs);
            ctx.limits.drainTime = Duration.ofHours(1);
        });
        final RestClient rest = SANDBOX.rest(gateway);
        final AtomicBoolean leaving = new AtomicBoolean();
        final AtomicInteger answered = new AtomicInteger();
        final Thread client = new Thread(() -> {
            // As a load balancer does: away once it is told, and not before.
            while (!leaving.get()) {
                final Answer order = rest.order("buy", "1", "50");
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
        final Answer health = rest.get("/health");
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
    void shouldOutlastTwoHealthChecksOfItsLoadBalancerThoughNobodyAsks() {
        final EdgeGateway gateway = SANDBOX.gateway(ctx -> {
            ctx.tlsByProxy = true;
            ctx.nanoClock = () -> nowNs.addAndGet(stepNs);
        });
        letTimePass();

        gateway.close();

        assertThat(Duration.ofNanos(nowNs.get())).isGreaterThan(Duration.ofSeconds(3));
    }
}
