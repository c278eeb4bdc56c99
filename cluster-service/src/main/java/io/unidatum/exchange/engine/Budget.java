package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.SpendingLimit;
import io.unidatum.exchange.sbe.common.SpendingPeriod;

/**
 * An API key's spending limit in one asset, and its use. Open orders reserve their whole hold, whichever period they
 * were placed in, so no fill can take what is spent beyond the limit. Proceeds give nothing back.
 */
final class Budget {
    final long apiKeyId;
    final Account account;
    final Asset asset;

    long amount;
    SpendingPeriod period = SpendingPeriod.TOTAL;

    /** Counts until {@link #resetTime}. */
    long spent;

    long resetTime;

    /** What the orders that are charged to it hold. */
    long reserved;

    /** As readers last heard it; -1 if they must hear of this budget in any case. */
    long announcedReserved;

    /** Whether it stands in the list of those that the present command has touched. */
    boolean isTouched;

    private final Budgets budgets;

    Budget(final Budgets budgets, final long apiKeyId, final Account account, final Asset asset) {
        this.budgets = budgets;
        this.apiKeyId = apiKeyId;
        this.account = account;
        this.asset = asset;
    }

    /** Whether a budget, null for no limit, has room for so much more. Less always fits. */
    static boolean covers(final Budget budget, final long more, final long now) {
        return budget == null || more <= 0 || more <= budget.remaining(now);
    }

    /** Negative if the limit was lowered below what is spent and reserved. */
    long remaining(final long now) {
        return amount - Money.addSaturating(spentAt(now), reserved);
    }

    void reserve(final long more) {
        reserved += more;
        budgets.touch(this);
    }

    void spend(final long more, final long now) {
        spent = Money.addSaturating(spentAt(now), more);
        resetTime = SpendingLimit.periodEnd(period, now);
        announcedReserved = -1;
        budgets.touch(this);
    }

    /** What was spent in the present period is carried into the new one. */
    void set(final long newAmount, final SpendingPeriod newPeriod, final long now) {
        amount = newAmount;
        period = newPeriod;
        spend(0, now);
    }

    private long spentAt(final long now) {
        return now < resetTime ? spent : 0;
    }
}
