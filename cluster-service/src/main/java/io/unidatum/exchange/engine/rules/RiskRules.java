package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountPosition;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.RiskLimits;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Enforces account limits on order quantity, order notional and the position that open orders could produce. A master's
 * limits apply to its whole firm, so that a sub-account cannot be used to bypass them.
 */
public final class RiskRules {
    private final ExchangeState state;

    public RiskRules(final ExchangeState state) {
        this.state = state;
    }

    /** Checks a new order, net of the open lots that it replaces. Returns the reject reason, or NONE. */
    public RejectReason check(final EngineOrder order, final long replacedLots) {
        if (!order.account.limited) {
            return RejectReason.NONE;
        }
        final long lots = order.leaves();
        final long notional =
                order.quoteAmount == 0 ? order.instrument.notional(order.price(), lots) : order.quoteAmount;
        return check(order, lots, lots - replacedLots, notional);
    }

    /** Checks an open order as it would be after an amendment. Returns the reject reason, or NONE. */
    public RejectReason checkAmended(
            final EngineOrder order, final long newTicks, final long newTotalLots, final long newOpenLots) {
        return order.account.limited
                ? check(order, newTotalLots, newOpenLots, order.instrument.notional(newTicks, newTotalLots))
                : RejectReason.NONE;
    }

    /** Replaces an account's limits in an instrument, or its default limits if the instrument is null. */
    public void set(final Account account, final Instrument instrument, final RiskLimits limits) {
        if (instrument == null) {
            account.limits = limits;
        } else {
            final AccountPosition position = state.positions.obtain(account, instrument);
            account.limitedInstruments += (limits == null ? 0 : 1) - (position.limits == null ? 0 : 1);
            position.limits = limits;
            state.positions.recount(position);
        }
        refresh(account);
        for (final Account subAccount : account.subAccounts) {
            refresh(subAccount);
        }
    }

    /** Enables tracking of an account's open quantities if any limits apply to it, and disables it otherwise. */
    public void refresh(final Account account) {
        state.openQuantities.keep(account, hasLimits(account) || hasLimits(account.master));
    }

    public RejectReason checkOrder(
            final Account account, final Instrument instrument, final long lots, final long notional) {
        final long quantity = instrument.quantity(lots);
        final RejectReason reason = checkOrder(limits(account, instrument), quantity, notional);
        return reason == RejectReason.NONE && account.isSubAccount()
                ? checkOrder(limits(account.master, instrument), quantity, notional)
                : reason;
    }

    /** Checks the position limits, assuming that all open orders on a side and the additional lots are filled. */
    public RejectReason checkPosition(
            final Account account, final Instrument instrument, final boolean buy, final long moreLots) {
        return hasRoom(account, instrument, buy, moreLots)
                        && (!account.isSubAccount() || hasRoom(account.master, instrument, buy, moreLots))
                ? RejectReason.NONE
                : RejectReason.POSITION_LIMIT;
    }

    private RejectReason check(
            final EngineOrder order, final long totalLots, final long openLots, final long notional) {
        final RejectReason reason = checkOrder(order.account, order.instrument, totalLots, notional);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final long moreLots = openLots - order.countedLots;
        if (!order.has(OrderFlag.REDUCE_ONLY)) {
            return checkPosition(order.account, order.instrument, order.isBuy(), moreLots);
        }
        // An order that reduces one account's position can still increase its firm's.
        final Account master = order.account.master;
        return master.subAccounts.length == 0
                ? RejectReason.NONE
                : checkPosition(master, order.instrument, order.isBuy(), moreLots);
    }

    private static RejectReason checkOrder(final RiskLimits limits, final long quantity, final long notional) {
        if (limits == null) {
            return RejectReason.NONE;
        }
        if (limits.maxOrderQuantity() != 0 && quantity > limits.maxOrderQuantity()) {
            return RejectReason.ACCOUNT_QUANTITY_LIMIT;
        }
        return limits.maxOrderNotional() != 0 && (notional == Money.OVERFLOW || notional > limits.maxOrderNotional())
                ? RejectReason.ACCOUNT_NOTIONAL_LIMIT
                : RejectReason.NONE;
    }

    /** Checks the combined position of an account and its sub-accounts. */
    private boolean hasRoom(
            final Account account, final Instrument instrument, final boolean buy, final long moreLots) {
        final RiskLimits limits = limits(account, instrument);
        if (limits == null || limits.maxPosition() == 0) {
            return true;
        }
        long now = 0;
        long openLots = 0;
        for (int i = -1; i < account.subAccounts.length; i++) {
            final AccountPosition part = state.positions.get(i < 0 ? account : account.subAccounts[i], instrument);
            if (part != null) {
                now = Position.add(now, buy ? part.position.quantity() : -part.position.quantity());
                openLots = Money.addSaturating(openLots, buy ? part.openBuyLots : part.openSellLots);
            }
        }
        openLots = moreLots > 0 ? Money.add(openLots, moreLots) : openLots + moreLots;
        final long open = Money.multiply(openLots, instrument.lotSize);
        final long room = now < 0 ? Money.addSaturating(limits.maxPosition(), -now) : limits.maxPosition() - now;
        return open != Money.OVERFLOW && open <= room;
    }

    /** Returns an account's limits in an instrument, falling back to its defaults; null if there are none. */
    private RiskLimits limits(final Account account, final Instrument instrument) {
        final AccountPosition position = state.positions.get(account, instrument);
        return position == null || position.limits == null ? account.limits : position.limits;
    }

    private static boolean hasLimits(final Account account) {
        return account.limits != null || account.limitedInstruments > 0;
    }
}
