package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.rules.CurrentRates;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.rules.SideCapacity;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.Quotes;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Validates a mass quote as a whole, based on the open quantities and holds that would result from it. */
final class QuoteRules {
    private final ExchangeState state;
    private final SideCapacity sideCapacity;
    private final OrderRecords orders;
    private final OrderFunds funds;
    private final AccountRegistry accounts;
    private final CurrentRates rates;
    private final RiskRules riskRules;
    private final OrderFactory factory;
    private final QuoteLevels levels;
    private long buyHold;
    private long sellHold;
    private long moreBuyLots;
    private long moreSellLots;

    QuoteRules(final ExchangeState state, final OrderFactory factory, final QuoteLevels levels) {
        this.state = state;
        this.sideCapacity = new SideCapacity(state);
        this.orders = state.orders;
        this.funds = state.funds;
        this.accounts = state.accounts;
        this.rates = new CurrentRates(state);
        this.riskRules = new RiskRules(state);
        this.factory = factory;
        this.levels = levels;
    }

    /** Returns a bit for each level that would trade with an order other than the quotes to be replaced. */
    long crossingLevels(final int account, final Instrument instrument) {
        if (instrument.status() == InstrumentStatus.AUCTION) {
            return 0;
        }
        long bits = 0;
        for (int i = 0; i < levels.size(); i++) {
            bits |= wouldTake(account, instrument, levels.side(i), levels.ticks(i)) ? 1L << i : 0;
        }
        return bits;
    }

    /** Checks risk limits, order capacity and funds. */
    RejectReason check(final AccountPosition position) {
        final int account = position.account;
        final Instrument instrument = position.instrument;
        final boolean holdsFit = sumUp(position);
        RejectReason reason = accounts.isLimited(account) ? checkLimits(account, instrument) : RejectReason.NONE;
        if (reason == RejectReason.NONE) {
            reason = state.capacity.checkOrders(
                    account, instrument, levels.size() - position.quotes().size());
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (!holdsFit) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (buyHold > accounts.available(account, instrument.quote)
                || sellHold > accounts.available(account, instrument.base)) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        final int buy = BookSide.BUY.ordinal();
        final int sell = BookSide.SELL.ordinal();
        if (instrument.hasAmpleRoomFor(buy, moreBuyLots) && instrument.hasAmpleRoomFor(sell, moreSellLots)) {
            return RejectReason.NONE;
        }
        reason = sideCapacity.check(account, instrument, buy, moreBuyLots, addsCheapBid(instrument));
        return reason == RejectReason.NONE
                ? sideCapacity.check(account, instrument, sell, moreSellLots, false)
                : reason;
    }

    /**
     * Checks the spending limits of the sending API key. Existing quotes that are reused are charged to that key too.
     * Call after {@link #check}.
     */
    RejectReason checkSpending(final AccountPosition position, final Command command) {
        final boolean fits = isCovered(position, command, position.instrument.quote, buyHold)
                && isCovered(position, command, position.instrument.base, sellHold);
        return fits ? RejectReason.NONE : RejectReason.SPENDING_LIMIT;
    }

    private boolean addsCheapBid(final Instrument instrument) {
        for (int i = 0; i < levels.size(); i++) {
            final boolean adds = levels.kept(i) == NO_ORDER || levels.lots(i) > orders.leaves(levels.kept(i));
            if (adds && SideCapacity.isCheapBid(instrument, levels.side(i).ordinal(), levels.ticks(i))) {
                return true;
            }
        }
        return false;
    }

    private boolean isCovered(
            final AccountPosition position, final Command command, final Asset asset, final long moreHeld) {
        final KeySpendingLimit spendingLimit = state.spendingLimits.of(position.account, command.actor(), asset);
        long more = moreHeld;
        for (int i = 0; spendingLimit != null && i < position.quotes().size(); i++) {
            final int order = position.quotes().get(i);
            more += orders.heldAsset(order) == asset && funds.spendingLimit(order) != spendingLimit
                    ? orders.hold(order)
                    : 0;
        }
        return KeySpendingLimit.covers(spendingLimit, more, command.now());
    }

    /** Computes the net change in open quantity and hold per side. Returns false if a hold exceeds 63 bits. */
    private boolean sumUp(final AccountPosition position) {
        final Quotes present = position.quotes();
        buyHold = 0;
        sellHold = 0;
        moreBuyLots = 0;
        moreSellLots = 0;
        // Subtract the existing quotes first, so that the sums stay within 64 bits.
        for (int i = 0; i < present.size(); i++) {
            final int order = present.get(i);
            add(orders.side(order), -orders.hold(order), -orders.leaves(order));
        }
        boolean fits = true;
        for (int i = 0; i < levels.size(); i++) {
            final long hold = hold(position, i);
            fits &= hold != Money.OVERFLOW;
            add(levels.side(i), Math.max(hold, 0), levels.lots(i));
        }
        return fits;
    }

    private long hold(final AccountPosition position, final int index) {
        final int kept = levels.kept(index);
        if (kept != NO_ORDER) {
            return rates.holdFor(kept, position.instrument, levels.ticks(index), levels.lots(index));
        }
        final int order = levels.newOrder(index, position, factory);
        final long hold = funds.holdFor(order, orders.price(order), orders.leaves(order));
        orders.release(order);
        return hold;
    }

    private void add(final BookSide side, final long hold, final long lots) {
        if (side == BookSide.BUY) {
            buyHold = addCapped(buyHold, hold);
            moreBuyLots = addCapped(moreBuyLots, lots);
        } else {
            sellHold = addCapped(sellHold, hold);
            moreSellLots = addCapped(moreSellLots, lots);
        }
    }

    private RejectReason checkLimits(final int account, final Instrument instrument) {
        for (int i = 0; i < levels.size(); i++) {
            final RejectReason reason = riskRules.checkOrder(
                    account, instrument, levels.lots(i), instrument.notional(levels.ticks(i), levels.lots(i)));
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        RejectReason reason = RejectReason.NONE;
        if (levels.has(BookSide.BUY)) {
            reason = riskRules.checkPosition(account, instrument, true, moreBuyLots);
        }
        if (reason == RejectReason.NONE && levels.has(BookSide.SELL)) {
            reason = riskRules.checkPosition(account, instrument, false, moreSellLots);
        }
        return reason;
    }

    private boolean wouldTake(final int account, final Instrument instrument, final BookSide side, final long ticks) {
        final BookSide makers = side.opposite();
        PriceLevel level = instrument.book.best(makers);
        while (level != null && (side == BookSide.BUY ? level.price() <= ticks : level.price() >= ticks)) {
            for (int maker = level.firstIndex(); maker != NO_ORDER; maker = orders.next(maker)) {
                if (orders.account(maker) != account || !orders.has(maker, OrderFlag.MASS_QUOTE)) {
                    return true;
                }
            }
            level = instrument.book.worse(makers, level);
        }
        return false;
    }

    private static long addCapped(final long a, final long b) {
        final long sum = a + b;
        return b > 0 && sum < a ? Long.MAX_VALUE : sum;
    }
}
