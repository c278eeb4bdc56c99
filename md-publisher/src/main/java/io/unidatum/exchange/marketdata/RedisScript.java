package io.unidatum.exchange.marketdata;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Commands that Redis executes atomically, and only if the sender holds the lease. They form a single request, so a
 * paused process cannot resume with the second half of a stale write. Not thread safe.
 */
final class RedisScript {
    /** ARGV holds the holder's id, the lease duration, and then each command prefixed by its number of arguments. */
    private static final String TEXT = """
        if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
        redis.call('PEXPIRE', KEYS[1], ARGV[2])
        local i = 3
        while i <= #ARGV do
          local last = i + tonumber(ARGV[i])
          redis.call(unpack(ARGV, i + 1, last))
          i = last + 1
        end
        return 1
        """;

    private final List<String> arguments = new ArrayList<>();

    /** Begins a script that renews the holder's lease for {@code leaseMs}. */
    RedisScript(final String holder, final long leaseMs) {
        arguments.add(holder);
        arguments.add(Long.toString(leaseMs));
    }

    RedisScript add(final String... words) {
        arguments.add(Integer.toString(words.length));
        arguments.addAll(List.of(words));
        return this;
    }

    /** Adds a command on a key with many values. */
    RedisScript add(final String command, final String key, final List<String> values) {
        arguments.add(Integer.toString(values.size() + 2));
        arguments.add(command);
        arguments.add(key);
        arguments.addAll(values);
        return this;
    }

    /** Adds a command that sets fields of a hash. */
    RedisScript set(final String key, final Map<String, String> fields) {
        final List<String> values = new ArrayList<>();
        fields.forEach((field, value) -> {
            values.add(field);
            values.add(value);
        });
        return add("HSET", key, values);
    }

    /**
     * Executes the script.
     *
     * @return false if the sender does not hold the lease, in which case nothing was executed.
     * @throws io.lettuce.core.RedisException if the script failed or its outcome is unknown.
     */
    boolean run(final RedisAsyncCommands<String, String> commands) {
        final Long done = RedisStore.await(commands.eval(
                TEXT, ScriptOutputType.INTEGER, new String[] {RedisKeys.WRITER}, arguments.toArray(String[]::new)));
        return done == 1;
    }
}
