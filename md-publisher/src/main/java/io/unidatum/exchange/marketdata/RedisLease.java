package io.unidatum.exchange.marketdata;

import io.lettuce.core.SetArgs;
import io.lettuce.core.api.async.RedisAsyncCommands;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Which of several publishers writes to Redis: the one that {@link RedisKeys#WRITER} names, until that key expires.
 * Each write checks and extends it in the script that writes. So a publisher that was paused, replaced, and wakes in
 * the midst of a write writes nothing. Each connection has a name of its own. Not thread safe.
 */
final class RedisLease {
    private static final int NAME_BYTES = 12;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final RedisAsyncCommands<String, String> commands;
    private final long lengthMs;
    private final String name;
    private long writtenSequence = -1;
    private int order;
    private long sinceNs;

    RedisLease(final RedisAsyncCommands<String, String> commands, final long lengthMs) {
        this.commands = commands;
        this.lengthMs = lengthMs;
        final byte[] random = new byte[NAME_BYTES];
        RANDOM.nextBytes(random);
        name = HexFormat.of().formatHex(random);
    }

    /**
     * Takes the lease if it is free, and what is written would not step back; or if its holder stands still although
     * there is more to write, as one does that is cut off from the cluster.
     *
     * @param sequence last journal event that the asking publisher has.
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
        final boolean standsStill = nowNs - sinceNs > TimeUnit.MILLISECONDS.toNanos(lengthMs);
        if (order < 0 && !standsStill) {
            return false;
        }
        final SetArgs terms = SetArgs.Builder.px(lengthMs);
        final boolean replaces = order > 0 && standsStill;
        return "OK".equals(RedisStore.await(commands.set(RedisKeys.WRITER, name, replaces ? terms : terms.nx())));
    }

    /** Begins a script that does nothing unless this is the holder, and extends the lease if it is. */
    RedisScript script() {
        return new RedisScript(name, lengthMs);
    }

    /** Lets another publisher have it at once. */
    void release() {
        script().add("DEL", RedisKeys.WRITER).run(commands);
    }

    private long writtenSequence() {
        final String text = RedisStore.await(commands.hget(RedisKeys.STATUS, "sequence"));
        try {
            return text == null ? -1 : Long.parseLong(text);
        } catch (final NumberFormatException ex) {
            // Somebody else's: it is written anew.
            return -1;
        }
    }
}
