package io.unidatum.exchange.gateway.core.orders;

import io.github.bucket4j.Bucket;
import io.unidatum.exchange.gateway.core.share.TokenBuckets;
import io.unidatum.exchange.gateway.core.view.ActiveAccounts;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.NanoClock;

/**
 * Limits new and amended orders per second for this gateway and for each firm. Without a limit of its own, a firm may
 * use whatever the others leave, apart from a reserve. Cancels are never limited. Thread safe.
 */
public final class OrderRateLimit {

    private final NanoClock clock;
    private final Bucket all;
    private final int perSecond;
    private final int perAccountPerSecond;

    /** The last part of the gateway's quota. While no more remains, each firm gets this many orders a second. */
    private final int reserve;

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
        this.clock = clock;
        this.firmOf = firmOf;
        this.perSecond = perSecond;
        this.perAccountPerSecond = perAccountPerSecond;
        this.reserve = perSecond / 4;
        this.all = bucket(perSecond);
        // Full buckets can be evicted, because a new bucket also starts full.
        this.accounts = new ActiveAccounts<>(bucket -> bucket.getAvailableTokens() >= firmRate());
    }

    /** Creates an independent limiter with the same rates. */
    OrderRateLimit separate() {
        return new OrderRateLimit(perSecond, perAccountPerSecond, firmOf, clock);
    }

    /** Charges a group of orders, unless that exceeds a limit. Refused orders may still be charged to their firm. */
    AdmissionResult tryAdmit(final long account, final int orders) {
        if (orders > accountLimit()) {
            return AdmissionResult.BATCH_TOO_LARGE;
        }
        if (perAccountPerSecond > 0 && !own(account).tryConsume(orders)) {
            return AdmissionResult.FIRM_RATE_LIMITED;
        }
        if (perAccountPerSecond == 0
                && all.getAvailableTokens() < reserve
                && !own(account).tryConsume(Math.min(orders, reserve))) {
            return AdmissionResult.GATEWAY_RATE_LIMITED;
        }
        return all.tryConsume(orders) ? AdmissionResult.ADMITTED : AdmissionResult.GATEWAY_RATE_LIMITED;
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
        return accounts.update(firmOf.applyAsLong(account), known -> known == null ? bucket(firmRate()) : known);
    }

    private int firmRate() {
        return perAccountPerSecond > 0 ? perAccountPerSecond : reserve;
    }

    private Bucket bucket(final int perSecond) {
        return TokenBuckets.of(perSecond, perSecond, clock);
    }
}
