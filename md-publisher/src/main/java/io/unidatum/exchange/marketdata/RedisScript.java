package io.unidatum.exchange.marketdata;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Commands that Redis carries out in one go, and only while the lease is the sender's. They are one request, so that
 * nothing of it is left to be sent by a process that was paused and wakes. Not thread safe.
 */
final class RedisScript {
    /** Each command comes as the number of its words and the words. */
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

    /** Begins a script that makes the lease last so long from now on. */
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
     * Has it carried out.
     *
     * @return false if the lease is not the sender's: nothing was done.
     * @throws io.lettuce.core.RedisException if it may not have been done.
     */
    boolean run(final RedisAsyncCommands<String, String> commands) {
        final Long done = RedisStore.await(commands.eval(
                TEXT, ScriptOutputType.INTEGER, new String[] {RedisKeys.WRITER}, arguments.toArray(String[]::new)));
        return done == 1;
    }
}
