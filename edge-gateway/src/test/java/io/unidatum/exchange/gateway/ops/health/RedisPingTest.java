package io.unidatum.exchange.gateway.ops.health;

import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.CutLine;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import redis.embedded.RedisServer;

@Slow
class RedisPingTest {
    @Test
    void shouldReconnectWhenTheServersHostVanishes() throws IOException {
        final int port = FreePorts.basePort(1);
        final RedisServer redis =
                RedisServer.newRedisServer().port(port).setting("save \"\"").build();
        redis.start();
        try (CutLine host = new CutLine(port);
                RedisPing ping = new RedisPing(RedisAddress.of("127.0.0.1", host.port()))) {
            awaitUp(ping);

            host.silence();
            host.mend();

            awaitUp(ping);
        } finally {
            redis.stop();
        }
    }

    private static void awaitUp(final RedisPing ping) {
        await().ignoreExceptions().until(() -> ping.poll()
                .toCompletableFuture()
                .get(1, TimeUnit.SECONDS)
                .isUp());
    }
}
