package io.unidatum.exchange.engine.state.funds;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.SpendingPeriod;

/**
 * An API key's spending limit and usage in one asset. Open orders reserve their entire hold, regardless of the period
 * in which they were placed, so no fill can exceed the limit. Proceeds do not replenish it.
 */
public final class KeySpendingLimit implements SnapshotBarrier.Item {
    public final long apiKeyId;
    final int account;

    /** The number by which orders refer to this limit. It is local to this process. */
    final int number;

    public final Asset asset;

    private long amount;
    private SpendingPeriod period = SpendingPeriod.TOTAL;
    private long spent;
    private long resetTime;
    private long reserved;

    /** The reserved amount in the last event; -1 forces a new event. */
    long announcedReserved;

    /** Whether this limit is in the list of those modified by the current command. */
    boolean isTouched;

    private int snapshotNumber;
    private final SpendingLimitRegistry registry;

    KeySpendingLimit(
            final SpendingLimitRegistry registry,
            final int number,
            final long apiKeyId,
            final int account,
            final Asset asset) {
        this.registry = registry;
        this.number = number;
        this.apiKeyId = apiKeyId;
        this.account = account;
        this.asset = asset;
    }

    public long amount() {
        return amount;
    }

    public SpendingPeriod period() {
        return period;
    }

    /** The amount spent in the period that ends at {@link #resetTime}. */
    public long spent() {
        return spent;
    }

    public long resetTime() {
        return resetTime;
    }

    /** The total hold of the open orders charged to this limit. */
    public long reserved() {
        return reserved;
    }

    /**
     * The number of the latest snapshot that no longer needs to copy this limit, either because it already has or
     * because it began before the limit existed; see {@link SnapshotBarrier#number}.
     */
    public int snapshotNumber() {
        return snapshotNumber;
    }

    public void snapshotNumber(final int value) {
        snapshotNumber = value;
    }

    /** Whether a limit allows an additional amount. Null stands for no limit, and a decrease is always allowed. */
    public static boolean covers(final KeySpendingLimit limit, final long more, final long now) {
        return limit == null || more <= 0 || more <= limit.remaining(now);
    }

    /** The unused amount; negative if the limit was lowered below the spent and reserved total. */
    public long remaining(final long now) {
        return amount - Money.addSaturating(spentAt(now), reserved);
    }

    void reserve(final long more) {
        registry.barrier.preserve(this);
        reserved += more;
        registry.touch(this);
    }

    public void spend(final long more, final long now) {
        registry.barrier.preserve(this);
        spent = Money.addSaturating(spentAt(now), more);
        resetTime = SpendingLimit.periodEnd(period, now);
        announcedReserved = -1;
        registry.touch(this);
    }

    /** Changes the limit. The amount spent in the current period carries over to the new period. */
    public void set(final long newAmount, final SpendingPeriod newPeriod, final long now) {
        registry.barrier.preserve(this);
        amount = newAmount;
        period = newPeriod;
        spend(0, now);
    }

    /** Sets the terms and usage that a snapshot has. */
    public void restore(
            final long newAmount,
            final SpendingPeriod newPeriod,
            final long newSpent,
            final long newResetTime,
            final long newReserved) {
        amount = newAmount;
        period = newPeriod;
        spent = newSpent;
        resetTime = newResetTime;
        reserved = newReserved;
        announcedReserved = newReserved;
    }

    private long spentAt(final long now) {
        return now < resetTime ? spent : 0;
    }
}
