package io.unidatum.exchange.cli.operator.preflight;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.unidatum.exchange.runtime.RedisAddress;
import java.time.Duration;

/**
 * Checks that Redis is reachable, is a master, lets a named user publish, and does not evict market data when its
 * memory is full.
 */
record RedisCheck(Findings findings) {
    private static final String REDIS = "Redis";
    private static final String POLICY = "maxmemory-policy";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Redis 7 gives a new user no channels. Earlier versions give it all of them, and lack this function. */
    private static final String MAY_PUBLISH =
            "return not redis.acl_check_cmd or redis.acl_check_cmd('PUBLISH', 'md.status', '')";

    void run(final RedisAddress address, final boolean isPublisher) {
        final RedisClient client = RedisClient.create(RedisAddress.resources().build(), address.uri(TIMEOUT));
        client.setOptions(address.options().build());
        try (StatefulRedisConnection<String, String> connection = client.connect()) {
            final RedisCommands<String, String> redis = connection.sync();
            if (!redis.info("replication").contains("role:master")) {
                findings.fail(REDIS, address + " is a replica: name the master, or the sentinels in REDIS_SENTINELS");
                return;
            }
            findings.ok(REDIS, address.toString());
            if (isPublisher && !address.login().user().isEmpty()) {
                permissions(redis, address.login().user());
            }
            policy(redis);
        } catch (final RedisException ex) {
            findings.fail(REDIS, address.explain(ex));
        } finally {
            client.shutdown(Duration.ZERO, TIMEOUT);
            client.getResources().shutdown();
        }
    }

    /** Redis itself refuses the script to a user who may not run scripts, or may not write the declared key. */
    private void permissions(final RedisCommands<String, String> redis, final String user) {
        final String advice = ". 'exchange manual redis#users' lists what it needs";
        try {
            if (!redis.<Boolean>eval(MAY_PUBLISH, ScriptOutputType.BOOLEAN, "md:status")) {
                findings.fail(REDIS, "the user " + user + " may not publish to md.*" + advice);
            }
        } catch (final RedisCommandExecutionException ex) {
            findings.fail(REDIS, "the user " + user + " may not write market data: " + ex.getMessage() + advice);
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
