package io.unidatum.exchange.cli.operator.preflight;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.unidatum.exchange.runtime.RedisAddress;
import java.time.Duration;

/** Checks that Redis is reachable, is a master, and does not evict market data when its memory is full. */
record RedisCheck(Findings findings) {
    private static final String REDIS = "Redis";
    private static final String POLICY = "maxmemory-policy";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    void run(final RedisAddress address) {
        final RedisClient client = RedisClient.create(address.uri(TIMEOUT));
        client.setOptions(address.options().build());
        try (StatefulRedisConnection<String, String> connection = client.connect()) {
            final RedisCommands<String, String> redis = connection.sync();
            if (!redis.info("replication").contains("role:master")) {
                findings.fail(REDIS, address + " is a replica: name the master, or the sentinels in REDIS_SENTINELS");
                return;
            }
            findings.ok(REDIS, address.toString());
            policy(redis);
        } catch (final RedisException ex) {
            final Throwable cause = ex.getCause() == null ? ex : ex.getCause();
            findings.fail(
                    REDIS, address + " cannot be used: " + cause.getMessage() + ". Check REDIS_HOST and the password");
        } finally {
            client.shutdown(Duration.ZERO, TIMEOUT);
        }
    }

    private void policy(final RedisCommands<String, String> redis) {
        try {
            final String policy = redis.configGet(POLICY).getOrDefault(POLICY, "");
            if (!policy.equals("noeviction")) {
                findings.warn(REDIS, POLICY + " is " + policy + ": set it to noeviction");
            }
        } catch (final RedisCommandExecutionException ex) {
            findings.warn(REDIS, "it does not show its " + POLICY + ": it should be noeviction");
        }
    }
}
