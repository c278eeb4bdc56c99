package io.unidatum.exchange.gateway.protocol.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeoutsTest {
    private static final long LENGTH_MS = 30;

    private final Vertx vertx = Vertx.vertx();
    private final Timeouts timeouts = new Timeouts(vertx, LENGTH_MS);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void shouldRunUncancelledTimeoutsInOrder() throws Exception {
        final List<String> ran = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> last = new CompletableFuture<>();

        vertx.runOnContext(start -> {
            timeouts.begin(() -> ran.add("first")).cancel();
            timeouts.begin(() -> ran.add("second"));
            timeouts.begin(() -> ran.add("third")).cancel();
            timeouts.begin(() -> {
                ran.add("fourth");
                timeouts.begin(() -> last.complete(null));
            });
        });

        last.get(30, TimeUnit.SECONDS);
        assertThat(ran).containsExactly("second", "fourth");
    }

    @Test
    void shouldGiveALaterTimeoutItsFullDuration() throws Exception {
        final CompletableFuture<Long> waitedNs = new CompletableFuture<>();

        vertx.runOnContext(start -> {
            timeouts.begin(() -> {}).cancel();
            vertx.setTimer(LENGTH_MS / 2, id -> {
                final long beganNs = System.nanoTime();
                timeouts.begin(() -> waitedNs.complete(System.nanoTime() - beganNs));
            });
        });

        assertThat(waitedNs.get(30, TimeUnit.SECONDS)).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(LENGTH_MS));
    }
}
