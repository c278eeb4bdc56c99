package io.unidatum.exchange.gateway.core.orders;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.view.ActiveAccounts;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;

/**
 * Limits new and amended orders per second for this gateway and, optionally, for each firm. Cancels are never limited.
 * Thread safe.
 */
public final class OrderRateLimit {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final TimeMeter time;
    private final Bucket all;
    private final int perSecond;
    private final int perAccountPerSecond;
    private final LongUnaryOperator firmOf;
    private final ActiveAccounts<Bucket> accounts;

    /**
     * Creates a limit.
     *
     * @param perSecond the limit for this gateway.
     * @param perAccountPerSecond the limit per firm; 0 for none.
     * @param firmOf maps an account to the master whose limit it shares.
     */
    public OrderRateLimit(
            final int perSecond, final int perAccountPerSecond, final LongUnaryOperator firmOf, final NanoClock clock) {
        this.time = new ClockMeter(clock);
        this.firmOf = firmOf;
        this.perSecond = perSecond;
        this.perAccountPerSecond = perAccountPerSecond;
        this.all = bucket(perSecond);
        // Full buckets can be evicted, because a new bucket also starts full.
        this.accounts = new ActiveAccounts<>(bucket -> bucket.getAvailableTokens() >= perAccountPerSecond);
    }

    /** Creates an independent limiter with the same rates. */
    OrderRateLimit separate() {
        return new OrderRateLimit(perSecond, perAccountPerSecond, firmOf, time::currentTimeNanos);
    }

    /**
     * Admits all of a group of orders, or none.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException RATE_LIMITED, with the time to wait, if there are too many.
     */
    void admit(final long account, final int orders) {
        if (orders == 0) {
            return;
        }
        final int max = accountLimit();
        if (orders > max) {
            throw ApiError.rateLimited("at most " + max + " orders a second: make the batch smaller", 1);
        }
        if (perAccountPerSecond > 0) {
            take(own(account), orders, perAccountPerSecond, "your account may send %s orders a second: slow down");
        }
        take(all, orders, perSecond, "the exchange accepts %s orders a second here: send it again in a moment");
    }

    /**
     * Like {@link #admit}, but returns false instead of throwing. Refused orders may still be charged to the account's
     * limit.
     */
    boolean tryAdmit(final long account, final int orders) {
        if (orders == 0) {
            return true;
        }
        if (orders > perSecond || perAccountPerSecond > 0 && orders > perAccountPerSecond) {
            return false;
        }
        return (perAccountPerSecond <= 0 || own(account).tryConsume(orders)) && all.tryConsume(orders);
    }

    /** A limit in orders per second, and its remaining capacity. */
    public record Quota(int limit, long remaining) {
        public long used() {
            return limit - remaining;
        }
    }

    /** Returns the account's or the gateway's quota, whichever has less remaining. Pass 0 if the account is unknown. */
    public Quota left(final long account) {
        final Quota shared = gatewayQuota();
        final Quota own = account == 0 ? null : accountQuota(account);
        return own == null || shared.remaining() < own.remaining() ? shared : own;
    }

    /** Returns the maximum orders per second that one account can send through this gateway. */
    public int accountLimit() {
        return perAccountPerSecond > 0 ? Math.min(perSecond, perAccountPerSecond) : perSecond;
    }

    /** Returns the gateway's quota, which all accounts share. */
    public Quota gatewayQuota() {
        return new Quota(perSecond, all.getAvailableTokens());
    }

    /** Returns an account's quota at this gateway, or null if there is no per-account limit. */
    public Quota accountQuota(final long account) {
        if (perAccountPerSecond <= 0) {
            return null;
        }
        final Bucket bucket = accounts.get(firmOf.applyAsLong(account));
        return new Quota(perAccountPerSecond, bucket == null ? perAccountPerSecond : bucket.getAvailableTokens());
    }

    private Bucket own(final long account) {
        return accounts.update(
                firmOf.applyAsLong(account), known -> known == null ? bucket(perAccountPerSecond) : known);
    }

    private static void take(final Bucket bucket, final int orders, final int limit, final String message) {
        final ConsumptionProbe probe = bucket.tryConsumeAndReturnRemaining(orders);
        if (!probe.isConsumed()) {
            final long waitMs = TimeUnit.NANOSECONDS.toMillis(probe.getNanosToWaitForRefill());
            final int seconds = (int) Math.max(1, (waitMs + 999) / 1000);
            throw ApiError.rateLimited(message.formatted(limit), seconds);
        }
    }

    private Bucket bucket(final int perSecond) {
        return Bucket.builder()
                .withCustomTimePrecision(time)
                .addLimit(limit -> limit.capacity(perSecond).refillGreedy(perSecond, SECOND))
                .build();
    }

    record ClockMeter(NanoClock clock) implements TimeMeter {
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
