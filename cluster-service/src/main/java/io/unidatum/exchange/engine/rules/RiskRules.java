package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.protocol.Position;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Enforces account limits on order quantity, order notional and the position that open orders could produce. A master's
 * limits apply to its whole firm, so that a sub-account cannot be used to bypass them.
 */
public final class RiskRules {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final OrderExtras extras;
    private final SpecialTermRecords terms;
    private final AccountRegistry accounts;
    private final AccountDetails details;

    public RiskRules(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
        this.extras = state.extras;
        this.terms = state.terms;
        this.accounts = state.accounts;
        this.details = state.details;
    }

    /** Checks a new order, net of the open lots that it replaces. Returns the reject reason, or NONE. */
    public RejectReason check(final int order, final long replacedLots) {
        if (!accounts.isLimited(orders.account(order))) {
            return RejectReason.NONE;
        }
        final long lots = orders.leaves(order);
        final long notional = terms.quoteAmount(order) == 0
                ? orders.instrument(order).notional(orders.price(order), lots)
                : terms.quoteAmount(order);
        return check(order, lots, lots - replacedLots, notional);
    }

    /** Checks an open order as it would be after an amendment. Returns the reject reason, or NONE. */
    public RejectReason checkAmended(
            final int order, final long newTicks, final long newTotalLots, final long newOpenLots) {
        return accounts.isLimited(orders.account(order))
                ? check(
                        order,
                        newTotalLots,
                        newOpenLots,
                        orders.instrument(order).notional(newTicks, newTotalLots))
                : RejectReason.NONE;
    }

    /** Replaces an account's limits in an instrument, or its default limits if the instrument is null. */
    public void set(final int account, final Instrument instrument, final RiskLimits limits) {
        if (instrument == null) {
            details.limits(account, limits);
        } else {
            final AccountPosition position = state.positions.obtain(account, instrument);
            details.countLimitedInstruments(account, (limits == null ? 0 : 1) - (position.limits() == null ? 0 : 1));
            position.limits(limits);
            state.positions.recount(position);
        }
        refresh(account);
        for (final int subAccount : details.subAccounts(account)) {
            refresh(subAccount);
        }
    }

    /** Enables tracking of an account's open quantities if any limits apply to it, and disables it otherwise. */
    public void refresh(final int account) {
        state.openQuantities.keep(account, hasLimits(account) || hasLimits(accounts.master(account)));
    }

    public RejectReason checkOrder(
            final int account, final Instrument instrument, final long lots, final long notional) {
        final long quantity = instrument.quantity(lots);
        final RejectReason reason = checkOrder(limits(account, instrument), quantity, notional);
        return reason == RejectReason.NONE && accounts.isSubAccount(account)
                ? checkOrder(limits(accounts.master(account), instrument), quantity, notional)
                : reason;
    }

    /** Checks the position limits, assuming that all open orders on a side and the additional lots are filled. */
    public RejectReason checkPosition(
            final int account, final Instrument instrument, final boolean buy, final long moreLots) {
        return hasRoom(account, instrument, buy, moreLots)
                        && (!accounts.isSubAccount(account)
                                || hasRoom(accounts.master(account), instrument, buy, moreLots))
                ? RejectReason.NONE
                : RejectReason.POSITION_LIMIT;
    }

    private RejectReason check(final int order, final long totalLots, final long openLots, final long notional) {
        final RejectReason reason = checkOrder(orders.account(order), orders.instrument(order), totalLots, notional);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final long moreLots = openLots - extras.countedLots(order);
        if (!orders.has(order, OrderFlag.REDUCE_ONLY)) {
            return checkPosition(orders.account(order), orders.instrument(order), orders.isBuy(order), moreLots);
        }
        // An order that reduces one account's position can still increase its firm's.
        final int master = accounts.master(orders.account(order));
        return details.subAccounts(master).length == 0
                ? RejectReason.NONE
                : checkPosition(master, orders.instrument(order), orders.isBuy(order), moreLots);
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
    private boolean hasRoom(final int account, final Instrument instrument, final boolean buy, final long moreLots) {
        final RiskLimits limits = limits(account, instrument);
        if (limits == null || limits.maxPosition() == 0) {
            return true;
        }
        long now = 0;
        long openLots = 0;
        for (int i = -1; i < details.subAccounts(account).length; i++) {
            final AccountPosition part =
                    state.positions.get(i < 0 ? account : details.subAccounts(account)[i], instrument);
            if (part != null) {
                now = Position.add(now, buy ? part.quantity() : -part.quantity());
                openLots = Money.addSaturating(openLots, buy ? part.openBuyLots() : part.openSellLots());
            }
        }
        openLots = moreLots > 0 ? Money.add(openLots, moreLots) : openLots + moreLots;
        final long open = Money.multiply(openLots, instrument.lotSize());
        final long room = now < 0 ? Money.addSaturating(limits.maxPosition(), -now) : limits.maxPosition() - now;
        return open != Money.OVERFLOW && open <= room;
    }

    /** Returns an account's limits in an instrument, falling back to its defaults; null if there are none. */
    /** Returns an account's limits in an instrument, or its default limits if that is null. The result is not null. */
    public RiskLimits inForce(final int account, final Instrument instrument) {
        final RiskLimits limits = instrument == null ? details.limits(account) : limits(account, instrument);
        return limits == null ? new RiskLimits(0, 0, 0) : limits;
    }

    private RiskLimits limits(final int account, final Instrument instrument) {
        final AccountPosition position = state.positions.get(account, instrument);
        return position == null || position.limits() == null ? details.limits(account) : position.limits();
    }

    private boolean hasLimits(final int account) {
        return details.limits(account) != null || details.limitedInstruments(account) > 0;
    }
}
