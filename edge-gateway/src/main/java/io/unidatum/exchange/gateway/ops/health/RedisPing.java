package io.unidatum.exchange.gateway.ops.health;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.unidatum.exchange.runtime.RedisAddress;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Pings Redis over a connection that reconnects automatically. Only one thread at a time may use it. */
final class RedisPing implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** A TLS handshake can take seconds on a busy machine. The probe applies its own, shorter timeout. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** A lost host does not close its connections, so silence must trigger a new search for the master. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(3);

    private final ClientResources resources;
    private final RedisClient client;
    private final RedisURI uri;
    private volatile CompletableFuture<StatefulRedisConnection<String, String>> connection;
    private volatile StatefulRedisConnection<String, String> silent;

    RedisPing(final RedisAddress address) {
        resources = RedisAddress.resources()
                .reconnectDelay(Delay.constant(Duration.ofMillis(500)))
                .build();
        uri = address.uri(CONNECT_TIMEOUT);
        client = RedisClient.create(resources);
        client.setOptions(address.options()
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                // A lost sentinel must not delay the query to the next one for long.
                .socketOptions(
                        SocketOptions.builder().connectTimeout(MAX_SILENCE).build())
                .build());
    }

    CompletionStage<ProbeResult<Void>> poll() {
        final StatefulRedisConnection<String, String> stale = silent;
        if (stale != null
                && connection.isDone()
                && !connection.isCompletedExceptionally()
                && connection.join() == stale) {
            stale.closeAsync();
            connection = null;
        }
        // Allow one attempt at a time, because concurrent handshakes would slow each other down.
        if (connection == null || connection.isCompletedExceptionally()) {
            connection = client.connectAsync(StringCodec.UTF8, uri).toCompletableFuture();
        }
        return connection.thenCompose(this::ping);
    }

    @Override
    public void close() {
        client.shutdown(Duration.ZERO, TIMEOUT);
        resources.shutdown();
    }

    private CompletionStage<ProbeResult<Void>> ping(final StatefulRedisConnection<String, String> open) {
        return open.async()
                .ping()
                .thenApply(pong -> ProbeResult.<Void>of(HealthStatus.UP))
                .toCompletableFuture()
                .orTimeout(MAX_SILENCE.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((result, failure) -> {
                    if (failure instanceof TimeoutException) {
                        silent = open;
                    }
                });
    }
}
