package io.unidatum.exchange.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.gateway.RestClient.Answer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A gateway that is stopped while its clients are at work. */
class DrainTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Test
    void shouldServeUntilItsClientsHaveGone() throws Exception {
        // Far more than a slow machine's pause between two requests; and the clients' leaving ends it, not its limit.
        final EdgeGateway gateway = Exchange.shared().gateway(ctx -> {
            ctx.limits.drainQuiet = Duration.ofSeconds(5);
            ctx.limits.drainTime = TIMEOUT.multipliedBy(10);
        });
        final RestClient rest = new RestClient(gateway.restPort());
        OrdersOverRestTest.awaitReady(rest);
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
        await().atMost(TIMEOUT).until(() -> answered.get() > 10);

        final Thread closing = new Thread(gateway::close);
        closing.start();
        await().atMost(TIMEOUT)
                .until(() -> rest.get("/health").json().path("stopping").asBoolean());
        final Answer health = rest.get("/health");
        assertThat(health.status()).isEqualTo(503);
        assertThat(health.text("reason")).isEqualTo("this gateway is about to stop: use another one");
        assertThat(health.header("Connection")).isEqualTo("close");
        final int before = answered.get();
        await().atMost(TIMEOUT).until(() -> answered.get() > before + 10);
        leaving.set(true);
        client.join();
        closing.join(TIMEOUT.toMillis());

        assertThat(closing.isAlive()).isFalse();
        assertThat(broken).hasValue(0);
    }

    @Test
    void shouldOutlastTwoHealthChecksOfItsLoadBalancerThoughNobodyAsks() {
        final EdgeGateway gateway = Exchange.shared().gateway(ctx -> ctx.tlsByProxy = true);
        final long startNs = System.nanoTime();

        gateway.close();

        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofSeconds(3));
    }
}
