package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.SpendingPeriod;

/**
 * An API key's spending limit and usage in one asset. Open orders reserve their entire hold, regardless of the period
 * in which they were placed, so no fill can exceed the limit. Proceeds do not replenish the budget.
 */
public final class KeySpendingLimit {
    public final long apiKeyId;
    final Account account;
    public final Asset asset;

    public long amount;
    public SpendingPeriod period = SpendingPeriod.TOTAL;

    /** The amount spent in the period that ends at {@link #resetTime}. */
    public long spent;

    public long resetTime;

    /** The total hold of the open orders charged to this budget. */
    public long reserved;

    /** The reserved amount in the last event; -1 forces a new event. */
    public long announcedReserved;

    /** Whether this budget is in the list of those modified by the current command. */
    boolean isTouched;

    /**
     * The number of the latest snapshot that no longer needs to copy this budget, either because it already has or
     * because it began before the budget existed; see {@link SnapshotBarrier#number}.
     */
    public int snapshotNumber;

    private final SpendingLimitRegistry budgets;

    KeySpendingLimit(final SpendingLimitRegistry budgets, final long apiKeyId, final Account account, final Asset asset) {
        this.budgets = budgets;
        this.apiKeyId = apiKeyId;
        this.account = account;
        this.asset = asset;
    }

    /** Whether a budget allows an additional amount. A null budget is unlimited, and a decrease is always allowed. */
    public static boolean covers(final KeySpendingLimit budget, final long more, final long now) {
        return budget == null || more <= 0 || more <= budget.remaining(now);
    }

    /** The unused amount; negative if the limit was lowered below the spent and reserved total. */
    public long remaining(final long now) {
        return amount - Money.addSaturating(spentAt(now), reserved);
    }

    void reserve(final long more) {
        budgets.barrier.preserve(this);
        reserved += more;
        budgets.touch(this);
    }

    public void spend(final long more, final long now) {
        budgets.barrier.preserve(this);
        spent = Money.addSaturating(spentAt(now), more);
        resetTime = SpendingLimit.periodEnd(period, now);
        announcedReserved = -1;
        budgets.touch(this);
    }

    /** Changes the limit. The amount spent in the current period carries over to the new period. */
    public void set(final long newAmount, final SpendingPeriod newPeriod, final long now) {
        budgets.barrier.preserve(this);
        amount = newAmount;
        period = newPeriod;
        spend(0, now);
    }

    private long spentAt(final long now) {
        return now < resetTime ? spent : 0;
    }
}
