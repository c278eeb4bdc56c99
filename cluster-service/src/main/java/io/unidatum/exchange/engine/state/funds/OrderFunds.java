package io.unidatum.exchange.engine.state.funds;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.Sides;
import io.unidatum.exchange.engine.state.accounts.AccountBalances;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;

/** Computes the funds that orders must hold for their worst case, and keeps holds and spending limits in step. */
public final class OrderFunds {
    private final OrderRecords orders;
    private final OrderExtras extras;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final AccountBalances accounts;
    private final SpendingLimitRegistry spendingLimits;

    public OrderFunds(
            final OrderRecords orders, final AccountBalances accounts, final SpendingLimitRegistry spendingLimits) {
        this.orders = orders;
        this.extras = orders.extras;
        this.terms = orders.terms;
        this.lists = orders.lists;
        this.accounts = accounts;
        this.spendingLimits = spendingLimits;
    }

    /** Returns the hold required for a price and open quantity, or OVERFLOW if it exceeds 63 bits. */
    public long holdFor(final int order, final long ticks, final long lots) {
        return holdFor(order, orders.instrument(order), ticks, lots);
    }

    /** As {@link #holdFor(int, long, long)}, for a caller that has the order's instrument. */
    public long holdFor(final int order, final Instrument instrument, final long ticks, final long lots) {
        final int side = orders.sideOrdinal(order);
        final long open = instrument.notional(ticks, lots);
        if (open == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final int worstRate = Math.max(orders.makerRate(order), orders.takerRate(order));
        final long cost = orders.hasExtras(order)
                ? costAfterFills(order, open, worstRate)
                : Money.add(open, Money.fee(open, worstRate));
        return cost == Money.OVERFLOW ? Money.OVERFLOW : Sides.choose(side, cost, instrument.quantity(lots));
    }

    /** Returns a new order's initial hold, ignoring linked orders, or OVERFLOW if it exceeds 63 bits. */
    public long firstHold(final int order, final Instrument instrument) {
        return isByAmount(order)
                ? terms.quoteAmount(order)
                : holdFor(order, instrument, orders.price(order), orders.leaves(order));
    }

    /** Returns the hold currently required: the larger of the order's worst case and that of its other leg. */
    public long worstHold(final int order) {
        if (!terms.isByAmount(order)) {
            return holdWith(order, lists.contains(order) ? lists.promisedLots(order) : 0);
        }
        final long spent = extras.makerNotional(order) + extras.takerNotional(order) + extras.fee(order);
        return orders.leaves(order) == 0 ? 0 : terms.quoteAmount(order) - spent;
    }

    /** Returns the hold required if the order's entry can still activate the given number of additional lots. */
    public long holdWith(final int order, final long promisedLots) {
        final long own = needWith(order, orders.price(order), promisedLots);
        return terms.isSecondLeg(order) ? own : Math.max(own, needOfOtherLeg(order, promisedLots, own));
    }

    /** Returns the hold that a tied order, together with its other leg, would need at a new price, or OVERFLOW. */
    public long tiedHoldAt(final int order, final long ticks) {
        final long promisedLots = lists.contains(order) ? lists.promisedLots(terms.holder(order)) : 0;
        final long own = needWith(order, ticks, promisedLots);
        if (own == Money.OVERFLOW || holdFor(order, ticks, orders.leaves(order)) == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        return Math.max(own, needOfOtherLeg(order, promisedLots, own));
    }

    /**
     * Returns the remaining hold after a fill. A fill can only reduce a buy's worst case. A sell holds just its open
     * base quantity, and bypasses {@link #holdFor} because price improvement could make its overflow check fail.
     */
    public long holdAfterFill(final int order, final Instrument instrument) {
        if (orders.leaves(order) == 0) {
            return 0;
        }
        if (isByAmount(order)) {
            return worstHold(order);
        }
        return orders.isBuy(order)
                ? holdFor(order, instrument, orders.price(order), orders.leaves(order))
                : instrument.quantity(orders.leaves(order));
    }

    /** Holds or releases funds so that the order's hold equals its worst-case cost. */
    public void rehold(final int order) {
        holdExactly(order, worstHold(order));
    }

    /** Holds or releases funds of the order's account, so that the order holds the given amount. */
    public void holdExactly(final int order, final long amount) {
        accounts.hold(orders.account(order), orders.heldAsset(order), amount - orders.hold(order));
        changeHold(order, amount);
    }

    /** Changes the order's share of its account's held balance. The balance itself is left to the caller. */
    public void changeHold(final int order, final long amount) {
        final KeySpendingLimit limit = spendingLimit(order);
        if (limit != null) {
            limit.reserve(amount - orders.hold(order));
        }
        orders.hold(order, amount);
    }

    /** As {@link #changeHold}, after a fill that counts against the order's spending limit, if it has one. */
    public void spend(final int order, final long spent, final long newHold, final long now) {
        changeHold(order, newHold);
        final KeySpendingLimit limit = spendingLimit(order);
        if (limit != null) {
            limit.spend(spent, now);
        }
    }

    /** The spending limit that an order is charged to, or null. */
    public KeySpendingLimit spendingLimit(final int order) {
        final int number = orders.hasExtras(order) ? extras.spendingLimitNumber(order) : 0;
        return number == 0 ? null : spendingLimits.withNumber(number);
    }

    /** Charges the hold and future fills to another spending limit, or to none if it is null. */
    public void chargeTo(final int order, final KeySpendingLimit limit) {
        final KeySpendingLimit before = spendingLimit(order);
        if (before != null) {
            before.reserve(-orders.hold(order));
            extras.spendingLimitNumber(order, 0);
        }
        if (limit != null) {
            limit.reserve(orders.hold(order));
            extras.spendingLimitNumber(order, limit.number);
        }
    }

    /** Attaches an order from a snapshot to a limit whose reserved amount already includes it. */
    public void restoreCharge(final int order, final KeySpendingLimit limit) {
        extras.spendingLimitNumber(order, limit.number);
    }

    /** Returns what a further notional can cost an order that may have fills, or OVERFLOW. */
    private long costAfterFills(final int order, final long open, final int worstRate) {
        final long cost = Money.add(open, extras.feeWith(order, open, worstRate));
        if (!orders.isBuy(order)) {
            return cost;
        }
        final long filled = Money.add(extras.makerNotional(order), extras.takerNotional(order));
        return Money.add(filled, cost) == Money.OVERFLOW ? Money.OVERFLOW : cost - extras.fee(order);
    }

    private long needOfOtherLeg(final int order, final long promisedLots, final long ifNone) {
        final int other = terms.linked(order);
        return other == NO_ORDER ? ifNone : needWith(other, orders.price(other), promisedLots);
    }

    private long needWith(final int order, final long ticks, final long promisedLots) {
        final long lots = (orders.has(order, OrderFlag.PENDING) ? 0 : orders.leaves(order)) + promisedLots;
        return orders.isBuy(order)
                ? holdFor(order, ticks, lots)
                : orders.instrument(order).quantity(lots);
    }

    private boolean isByAmount(final int order) {
        return orders.isSpecial(order) && terms.isByAmount(order);
    }
}
