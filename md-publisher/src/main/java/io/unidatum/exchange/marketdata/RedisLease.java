package io.unidatum.exchange.marketdata;

import io.lettuce.core.SetArgs;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The lease that makes one publisher the Redis writer. The holder's id is stored in the expiring key
 * {@link RedisKeys#WRITER}. Each write checks and renews the lease within the same atomic script, which fences out a
 * publisher that was replaced while it was paused. Each connection has its own random id. Not thread safe.
 */
final class RedisLease {
    private final RedisAsyncCommands<String, String> commands;
    private final long lengthMs;
    private final String name = UUID.randomUUID().toString();
    private long writtenSequence = -1;
    private int order;
    private long sinceNs;

    RedisLease(final RedisAsyncCommands<String, String> commands, final long lengthMs) {
        this.commands = commands;
        this.lengthMs = lengthMs;
    }

    /**
     * Tries to acquire the lease. A publisher that is behind Redis may take a free lease only after the stored sequence
     * has been unchanged for a lease period. A publisher that has been ahead of an unchanged sequence for that long may
     * also take a held lease, because the holder may be cut off from the cluster.
     *
     * @param sequence the last journal event that this publisher has applied.
     */
    boolean take(final long sequence, final long nowNs) {
        final String holder = RedisStore.await(commands.get(RedisKeys.WRITER));
        if (name.equals(holder)) {
            return true;
        }
        final long written = writtenSequence();
        if (written != writtenSequence || Long.compare(sequence, written) != order) {
            writtenSequence = written;
            order = Long.compare(sequence, written);
            sinceNs = nowNs;
        }
        final boolean isStalled = nowNs - sinceNs > TimeUnit.MILLISECONDS.toNanos(lengthMs);
        if (order < 0 && !isStalled) {
            return false;
        }
        final SetArgs terms = SetArgs.Builder.px(lengthMs);
        final boolean replaces = order > 0 && isStalled;
        return "OK".equals(RedisStore.await(commands.set(RedisKeys.WRITER, name, replaces ? terms : terms.nx())));
    }

    /** Creates a script that renews the lease and runs its commands only if this publisher still holds the lease. */
    RedisScript script() {
        return new RedisScript(name, lengthMs);
    }

    /** Releases the lease so that another publisher can take over immediately. */
    void release() {
        script().add("DEL", RedisKeys.WRITER).run(commands);
    }

    private long writtenSequence() {
        final String text = RedisStore.await(commands.hget(RedisKeys.STATUS, "sequence"));
        try {
            return text == null ? -1 : Long.parseLong(text);
        } catch (final NumberFormatException ex) {
            // The value is corrupt and will be rewritten.
            return -1;
        }
    }
}
