package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.IndexedListener;
import io.unidatum.exchange.engine.base.Sides;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.events.TradeEvents;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;

/**
 * Settles each match: updates both sides' fees, balances, holds and positions, credits the fee account, writes the
 * Trade event and closes a filled maker. Also handles the book's refill, self-trade and reduce-only callbacks.
 */
public final class TradeSettlement implements IndexedListener {
    private final ExchangeState state;
    private final AccountRegistry accounts;
    private final OrderExtras extras;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final OrderFunds funds;
    private final TradeEvents events;
    private final SpecialOrderEvents specialEvents;
    private final OrderExecution execution;
    private final FirmVolumes volumes;
    /** An OCO stop leg whose cancellation is deferred until the iceberg that its limit leg traded with has refilled. */
    private int endingLeg;

    public TradeSettlement(
            final ExchangeState state,
            final TradeEvents events,
            final SpecialOrderEvents specialEvents,
            final OrderExecution execution,
            final FirmVolumes volumes) {
        this.state = state;
        this.accounts = state.accounts;
        this.extras = state.extras;
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
        this.events = events;
        this.specialEvents = specialEvents;
        this.execution = execution;
        this.volumes = volumes;
    }

    @Override
    public void beforeMatch(final int resting) {
        state.barrier.preserveOrder(resting);
    }

    @Override
    public void onMatch(final int maker, final int taker, final long ticks, final long lots) {
        trade(maker, taker, ticks, lots, false);
        restOrClose(maker);
    }

    /**
     * Settles an auction match. Both orders were resting, so both pay their maker rate, without rebates. The older
     * order is reported as the maker.
     */
    @Override
    public void onAuctionMatch(final int bid, final int ask, final long ticks, final long lots) {
        final boolean bidIsOlder = orders.id(bid) < orders.id(ask);
        final int maker = bidIsOlder ? bid : ask;
        final int taker = bidIsOlder ? ask : bid;
        trade(maker, taker, ticks, lots, true);
        restOrClose(maker);
        restOrClose(taker);
    }

    private void trade(final int maker, final int taker, final long ticks, final long lots, final boolean auction) {
        final Instrument instrument = orders.instrument(maker);
        // These are rarely cached, so their loads begin first.
        final AccountPosition makersPosition = positionOf(maker, instrument);
        final AccountPosition takersPosition = positionOf(taker, instrument);
        final long quantity = instrument.quantity(lots);
        // This cannot overflow, because it is at most the maker's notional, which was checked on acceptance.
        final long notional = ticks * lots * instrument.notionalPerTickLot();
        final long takerFee = extras.addFill(taker, lots, notional, auction);
        final long rebate = orders.makerRate(maker) < 0 && !auction ? extras.addRebate(maker, notional, takerFee) : 0;
        final long makerFee = extras.addFill(maker, lots, notional, true) - rebate;

        settle(maker, instrument, quantity, notional, makerFee);
        settle(taker, instrument, quantity, notional, takerFee);
        final boolean isSpecial = orders.isSpecial(maker) || orders.isSpecial(taker);
        if (isSpecial) {
            updateExits(maker, taker, lots);
        }
        final int makersStop = isSpecial ? execution.stopLosses().shrinkStopOf(maker, lots) : NO_ORDER;
        final int takersStop = isSpecial ? execution.stopLosses().shrinkStopOf(taker, lots) : NO_ORDER;
        accounts.addToBalance(state.feeAccount(), instrument.quoteSlot, makerFee + takerFee, 0);
        instrument.traded(ticks);
        if (makersPosition != null) {
            fill(makersPosition, maker, quantity, notional);
            fill(takersPosition, taker, quantity, notional);
            if (makersPosition.protection() != null && !auction && wasQuote(maker, makersStop)) {
                execution.protections().onFill(makersPosition.protection(), quantity);
            }
        }

        events.trade(
                state.takeTradeId(),
                maker,
                taker,
                instrument.lastPrice(),
                quantity,
                notional,
                makerFee,
                takerFee,
                auction,
                state.fees.volumeAsset() == 0 ? 0 : volumes.count(maker, taker, quantity, notional));
        if (isSpecial) {
            updateOtherLegs(maker, makersStop, taker, takersStop, lots);
        }
    }

    private void updateExits(final int maker, final int taker, final long lots) {
        if (lists.contains(maker)) {
            execution.exits().onFill(maker, lots);
        }
        if (lists.contains(taker)) {
            execution.exits().onFill(taker, lots);
        }
    }

    /** Reports the stops that a trade has shrunk, and cancels the other legs that it has made obsolete. */
    private void updateOtherLegs(
            final int maker, final int makersStop, final int taker, final int takersStop, final long lots) {
        final StopLosses stopLosses = execution.stopLosses();
        if (makersStop != NO_ORDER) {
            stopLosses.reportShrunk(makersStop, lots);
        }
        if (takersStop != NO_ORDER) {
            stopLosses.reportShrunk(takersStop, lots);
        }
        if (terms.linked(maker) != NO_ORDER && makersStop == NO_ORDER) {
            cancelOtherLeg(maker, taker);
        }
        if (terms.linked(taker) != NO_ORDER && takersStop == NO_ORDER) {
            cancelOtherLeg(taker, maker);
        }
    }

    /**
     * Whether the maker was a quote before this fill. The last fill of a take-profit order unlinks it from a stop that
     * stays open, after which it looks like a quote. Encoding version 9 counts that fill, and its logs must replay.
     */
    private boolean wasQuote(final int maker, final int shrunkStop) {
        return lists.isQuote(maker) && (shrunkStop == NO_ORDER || !state.tellsExitsFromQuotes());
    }

    /** Cancels the stop leg of an OCO whose limit leg has traded, after any pending refill of the counterparty. */
    private void cancelOtherLeg(final int leg, final int counterpart) {
        final int stopLeg = terms.unlink(leg);
        if (orders.leaves(counterpart) != 0 && orders.isResting(counterpart) && orders.visible(counterpart) == 0) {
            endingLeg = stopLeg;
        } else {
            execution.cancel(stopLeg, CancelReason.OCO, null);
        }
    }

    private void restOrClose(final int order) {
        if (orders.leaves(order) == 0) {
            execution.close(order);
        } else {
            state.openQuantities.recount(order);
        }
    }

    @Override
    public void onRefill(final int maker) {
        orders.instrument(maker).onQueued(maker);
        specialEvents.refilled(maker);
        if (endingLeg != NO_ORDER) {
            execution.cancel(endingLeg, CancelReason.OCO, null);
            endingLeg = NO_ORDER;
        }
    }

    @Override
    public void onSelfTrade(final int maker, final int taker, final long makerQuantity, final long takerQuantity) {
        if (takerQuantity == 0) {
            if (execution.stopLosses().outlivesSelfTrade(maker, taker)) {
                execution.stopLosses().withdraw(maker);
            } else {
                execution.end(maker, CancelReason.SELF_TRADE, true, null);
            }
            return;
        }
        final long displayed = orders.instrument(maker).book.withdrawn(orders.side(maker));
        if (orders.leaves(maker) == 0) {
            execution.endEmpty(maker, CancelReason.SELF_TRADE, makerQuantity, displayed);
        } else {
            execution.reduced(maker, CancelReason.SELF_TRADE, makerQuantity, displayed);
        }
        execution.decrementedTaker(taker, takerQuantity);
    }

    @Override
    public long allowed(final int order) {
        return ReduceOnly.allowedLots(state, order);
    }

    /** Positions belong to accounts. Earlier versions used the firm, and their logs must replay unchanged. */
    @Override
    public long positionKey(final int order) {
        return state.guardsPositionsByAccount() ? orders.account(order) : orders.owner(order);
    }

    @Override
    public void onGuarded(final int order, final long quantity) {
        if (orders.isResting(order)) {
            final long displayed = orders.instrument(order).book.withdrawn(orders.side(order));
            execution.reduced(order, CancelReason.REDUCE_ONLY, quantity, displayed);
        } else {
            execution.end(order, CancelReason.REDUCE_ONLY, true, null);
        }
    }

    private void settle(
            final int order, final Instrument instrument, final long quantity, final long notional, final long fee) {
        final long hold = funds.holdAfterFill(order, instrument);
        final int account = orders.account(order);
        final int side = orders.sideOrdinal(order);
        final long released = orders.hold(order) - hold;
        final long spent = Sides.choose(side, notional + fee, quantity);
        if (accounts.hasSpendingLimits(account)) {
            funds.spend(order, spent, hold, state.time());
        } else {
            orders.hold(order, hold);
        }
        // More can be released than is spent: after a price improvement, or if the hold covered a larger other leg.
        accounts.addToBalance(account, instrument.heldSlot(side), released - spent, -released);
        accounts.addToBalance(account, instrument.heldSlot(1 - side), Sides.choose(side, quantity, notional - fee), 0);
    }

    /** Returns null before the encoding version that tracks positions. */
    private AccountPosition positionOf(final int order, final Instrument instrument) {
        return state.tracksPositions() ? state.positions.obtain(orders.account(order), instrument) : null;
    }

    private void fill(final AccountPosition position, final int order, final long quantity, final long notional) {
        position.fill(orders.isBuy(order), quantity, notional);
        state.positions.recount(position);
    }
}
