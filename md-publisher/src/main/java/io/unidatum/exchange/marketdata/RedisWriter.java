package io.unidatum.exchange.marketdata;

import io.lettuce.core.RedisException;
import io.unidatum.exchange.marketdata.RedisMailbox.Request;
import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Updates Redis on a dedicated thread while this publisher holds the lease. If Redis becomes unavailable, the writer
 * reconnects with exponential back-off and then rewrites all data. It also does so periodically, in case keys were
 * deleted externally.
 */
final class RedisWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RedisWriter.class);
    private static final long MIN_PAUSE_MS = 100;
    private static final long MAX_PAUSE_MS = 2_000;
    private static final long PING_INTERVAL_MS = 1_000;
    private static final long STANDBY_PAUSE_MS = 200;
    private static final long COMPLETE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final MarketDataContext context;
    private final RedisMailbox mailbox;
    private final LongSupplier sequence;
    private final Thread thread;
    private volatile boolean up;
    private volatile boolean active;
    private volatile boolean closed;

    /** Creates a writer. {@code sequence} supplies the last applied event, or -1 while the markets are not live. */
    RedisWriter(final MarketDataContext context, final RedisMailbox mailbox, final LongSupplier sequence) {
        this.context = context;
        this.mailbox = mailbox;
        this.sequence = sequence;
        thread = new Thread(this::run, "market-data-redis");
        thread.setDaemon(true);
    }

    void start() {
        if (context.redis != null) {
            thread.start();
        }
    }

    /** Returns UP if the last request to Redis succeeded. */
    HealthStatus status() {
        return context.redis == null ? HealthStatus.NOT_CONFIGURED : HealthStatus.upOrDown(up);
    }

    /** Whether this publisher is the active writer. Without Redis, no publisher stands by for another. */
    boolean isActive() {
        return active || context.redis == null;
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Unchecked.await(() -> thread.join(CLOSE_TIMEOUT_MS));
    }

    private void run() {
        long pauseMs = MIN_PAUSE_MS;
        boolean first = true;
        while (!closed) {
            try (RedisStore store = RedisStore.connect(context)) {
                LOG.info("redis=UP address=\"{}\"", context.redis);
                up = true;
                first = true;
                pauseMs = MIN_PAUSE_MS;
                writeWhileLeading(store);
            } catch (final InterruptedException ex) {
                break;
            } catch (final RuntimeException ex) {
                if (first && !closed) {
                    LOG.warn(
                            "redis=DOWN address=\"{}\" cause=\"{}\" - the feed continues; everything is written "
                                    + "again once Redis is back",
                            context.redis,
                            rootMessage(ex));
                }
                first = false;
            }
            up = false;
            active = false;
            mailbox.requestImage(Request.NONE);
            try {
                Thread.sleep(pauseMs);
            } catch (final InterruptedException ex) {
                break;
            }
            pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
        }
        up = false;
    }

    private void writeWhileLeading(final RedisStore store) throws InterruptedException {
        try {
            while (!closed) {
                final long known = sequence.getAsLong();
                if (known < 0) {
                    store.ping();
                } else if (store.lead(known, System.nanoTime())) {
                    LOG.info("redis_writer=ACTIVE sequence={}", known);
                    active = true;
                    write(store);
                    active = false;
                    mailbox.requestImage(Request.NONE);
                    LOG.info("redis_writer=STANDBY - another publisher writes, or the journal is being read again");
                }
                Thread.sleep(STANDBY_PAUSE_MS);
            }
        } finally {
            if (closed) {
                // Clear the interrupt flag, so that releasing the lease can wait for the response.
                Thread.interrupted();
                store.yield();
            }
        }
    }

    /** Writes images until this publisher is no longer the active writer. */
    private void write(final RedisStore store) throws InterruptedException {
        Request next = Request.ALL;
        long completeDueNs = System.nanoTime();
        while (!closed) {
            mailbox.requestImage(next);
            RedisImage image = mailbox.take(PING_INTERVAL_MS);
            while (image == null || (next == Request.ALL && !image.beginsRewrite())) {
                if (image == null) {
                    if (sequence.getAsLong() < 0) {
                        store.yield();
                        return;
                    }
                    store.ping();
                } else {
                    // This image belongs to the previous request, so repeat the current one.
                    mailbox.requestImage(next);
                }
                image = mailbox.take(PING_INTERVAL_MS);
            }
            try {
                if (!store.write(image, context.clock.nanoTime())) {
                    return;
                }
            } catch (final RedisException ex) {
                if (closed) {
                    throw new InterruptedException();
                }
                throw ex;
            }
            if (image.beginsRewrite()) {
                completeDueNs = System.nanoTime() + COMPLETE_INTERVAL_NS;
            }
            if (image.hasMore()) {
                // Postpone the next full rewrite by one interval for each extra image that this rewrite needs. The
                // average load on Redis then does not grow with the number of markets.
                completeDueNs += COMPLETE_INTERVAL_NS;
            }
            Thread.sleep(context.redisIntervalMs);
            next = System.nanoTime() - completeDueNs >= 0 ? Request.ALL : Request.CHANGES;
        }
    }

    private static String rootMessage(final Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }
}
