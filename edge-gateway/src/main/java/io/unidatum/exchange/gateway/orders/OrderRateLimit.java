package io.unidatum.exchange.gateway.orders;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import io.unidatum.exchange.gateway.api.ApiError;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;

/**
 * Admits new and amended orders: so many a second through this gateway and, if set, so many a firm. Cancels are
 * never held up. Thread safe.
 */
public final class OrderRateLimit {
    private static final int MAX_ACCOUNTS = 50_000;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final TimeMeter time;
    private final Bucket all;
    private final int perSecond;
    private final int perAccountPerSecond;
    private final LongUnaryOperator firmOf;
    private final ConcurrentHashMap<Long, Bucket> accounts = new ConcurrentHashMap<>();

    /**
     * Constructs a limit.
     *
     * @param perSecond orders a second through this gateway.
     * @param perAccountPerSecond orders a second of one account; 0 for no such limit.
     * @param firmOf gives the account whose limit another shares.
     */
    public OrderRateLimit(
            final int perSecond, final int perAccountPerSecond, final LongUnaryOperator firmOf, final NanoClock clock) {
        this.time = new ClockMeter(clock);
        this.firmOf = firmOf;
        this.perSecond = perSecond;
        this.perAccountPerSecond = perAccountPerSecond;
        this.all = bucket(perSecond);
    }

    /** A limit of the same size that counts separately. */
    OrderRateLimit separate() {
        return new OrderRateLimit(perSecond, perAccountPerSecond, firmOf, time::currentTimeNanos);
    }

    /**
     * Counts orders that come together: all are admitted, or none.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException 429 with Retry-After if there are too many.
     */
    void admit(final long account, final int orders) {
        if (orders == 0) {
            return;
        }
        final int most = ofAnAccount();
        if (orders > most) {
            throw new ApiError(
                            429,
                            "RATE_LIMITED",
                            "at most " + most + " orders a second: make the batch smaller",
                            1,
                            null)
                    .exception();
        }
        if (perAccountPerSecond > 0) {
            take(own(account), orders, perAccountPerSecond, "your account may send %s orders a second: slow down");
        }
        take(all, orders, perSecond, "the exchange accepts %s orders a second here: send it again in a moment");
    }

    /** As {@link #admit}, but returns false for too many: they count nowhere then, or with the account alone. */
    boolean tryAdmit(final long account, final int orders) {
        if (orders == 0) {
            return true;
        }
        if (orders > perSecond || perAccountPerSecond > 0 && orders > perAccountPerSecond) {
            return false;
        }
        return (perAccountPerSecond <= 0 || own(account).tryConsume(orders)) && all.tryConsume(orders);
    }

    /** What is left of a limit of orders a second. */
    public record Left(int limit, long remaining) {
        public long used() {
            return limit - remaining;
        }
    }

    /** What is left of an account's own limit here, or of the gateway's if that is less; account 0 if unknown. */
    public Left left(final long account) {
        final Left shared = leftOfGateway();
        final Left own = account == 0 ? null : leftOfAccount(account);
        return own == null || shared.remaining() < own.remaining() ? shared : own;
    }

    /** Orders a second that one account can send here. */
    public int ofAnAccount() {
        return perAccountPerSecond > 0 ? Math.min(perSecond, perAccountPerSecond) : perSecond;
    }

    /** What is left of the gateway's limit, for all accounts together. */
    public Left leftOfGateway() {
        return new Left(perSecond, all.getAvailableTokens());
    }

    /** What is left of an account's own limit at this gateway; null if accounts have none. */
    public Left leftOfAccount(final long account) {
        if (perAccountPerSecond <= 0) {
            return null;
        }
        final Bucket bucket = accounts.get(firmOf.applyAsLong(account));
        return new Left(perAccountPerSecond, bucket == null ? perAccountPerSecond : bucket.getAvailableTokens());
    }

    private Bucket own(final long account) {
        if (accounts.size() > MAX_ACCOUNTS) {
            // A full bucket is as good as none.
            accounts.values().removeIf(bucket -> bucket.getAvailableTokens() >= perAccountPerSecond);
        }
        return accounts.computeIfAbsent(firmOf.applyAsLong(account), id -> bucket(perAccountPerSecond));
    }

    private static void take(final Bucket bucket, final int orders, final int limit, final String message) {
        final ConsumptionProbe probe = bucket.tryConsumeAndReturnRemaining(orders);
        if (!probe.isConsumed()) {
            final long waitMs = TimeUnit.NANOSECONDS.toMillis(probe.getNanosToWaitForRefill());
            final int seconds = (int) Math.max(1, (waitMs + 999) / 1000);
            throw new ApiError(429, "RATE_LIMITED", message.formatted(limit), seconds, null).exception();
        }
    }

    private Bucket bucket(final int perSecond) {
        return Bucket.builder()
                .withCustomTimePrecision(time)
                .addLimit(limit -> limit.capacity(perSecond).refillGreedy(perSecond, SECOND))
                .build();
    }

    private record ClockMeter(NanoClock clock) implements TimeMeter {
        @Override
        public long currentTimeNanos() {
            return clock.nanoTime();
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }
}
