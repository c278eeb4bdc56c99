package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.book.AuctionListener;
import io.unidatum.exchange.book.MatchListener;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.events.TradeEvents;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.Asset;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.sbe.common.CancelReason;

/**
 * Settles each match: updates both sides' fees, balances, holds and positions, credits the fee account, writes the
 * Trade event and closes a filled maker. Also handles the book's refill, self-trade and reduce-only callbacks.
 */
public final class TradeSettlement implements MatchListener<EngineOrder>, AuctionListener<EngineOrder> {
    private final ExchangeState state;
    private final TradeEvents events;
    private final SpecialOrderEvents specialEvents;
    private final OrderExecution execution;
    private final FirmVolumes volumes;
    /** An OCO stop leg whose cancellation is deferred until the iceberg that its limit leg traded with has refilled. */
    private EngineOrder endingLeg;

    public TradeSettlement(
            final ExchangeState state,
            final TradeEvents events,
            final SpecialOrderEvents specialEvents,
            final OrderExecution execution,
            final FirmVolumes volumes) {
        this.state = state;
        this.events = events;
        this.specialEvents = specialEvents;
        this.execution = execution;
        this.volumes = volumes;
    }

    @Override
    public void beforeMatch(final EngineOrder resting) {
        state.barrier.preserve(resting);
    }

    @Override
    public void onMatch(final EngineOrder maker, final EngineOrder taker, final long ticks, final long lots) {
        trade(maker, taker, ticks, lots, false);
        restOrClose(maker);
    }

    /**
     * Settles an auction match. Both orders were resting, so both pay their maker rate, without rebates. The older
     * order is reported as the maker.
     */
    @Override
    public void onAuctionMatch(final EngineOrder bid, final EngineOrder ask, final long ticks, final long lots) {
        final boolean bidIsOlder = bid.id < ask.id;
        final EngineOrder maker = bidIsOlder ? bid : ask;
        final EngineOrder taker = bidIsOlder ? ask : bid;
        trade(maker, taker, ticks, lots, true);
        restOrClose(maker);
        restOrClose(taker);
    }

    private void trade(
            final EngineOrder maker,
            final EngineOrder taker,
            final long ticks,
            final long lots,
            final boolean auction) {
        final Instrument instrument = maker.instrument;
        final long quantity = instrument.quantity(lots);
        // This cannot overflow, because it is at most the maker's notional, which was checked on acceptance.
        final long notional = ticks * lots * instrument.notionalPerTickLot;
        final long takerFee = taker.addFill(notional, auction);
        final long rebate = maker.makerRate < 0 && !auction ? maker.addRebate(notional, takerFee) : 0;
        final long makerFee = maker.addFill(notional, true) - rebate;

        settle(maker, quantity, notional, makerFee);
        settle(taker, quantity, notional, takerFee);
        if (maker.special && maker.list != null) {
            execution.exits().onFill(maker, lots);
        }
        if (taker.special && taker.list != null) {
            execution.exits().onFill(taker, lots);
        }
        final StopLosses stopLosses = execution.stopLosses();
        final EngineOrder makersStop = maker.special ? stopLosses.shrinkStopOf(maker, lots) : null;
        final EngineOrder takersStop = taker.special ? stopLosses.shrinkStopOf(taker, lots) : null;
        state.feeAccount().addAvailable(instrument.quote, makerFee + takerFee);
        instrument.traded(ticks);
        if (state.tracksPositions()) {
            state.positions.of(maker).position.fill(maker.isBuy(), quantity, notional);
            state.positions.of(taker).position.fill(taker.isBuy(), quantity, notional);
            state.positions.recount(maker.position);
            state.positions.recount(taker.position);
            if (maker.position.protection != null && !auction && wasQuote(maker, makersStop)) {
                execution.protections().onFill(maker.position.protection, quantity);
            }
        }

        events.trade(
                state.nextTradeId++,
                maker,
                taker,
                instrument.lastPrice,
                quantity,
                notional,
                makerFee,
                takerFee,
                auction,
                state.fees.volumeAsset() == 0 ? 0 : volumes.count(maker, taker, quantity, notional));
        if (makersStop != null) {
            stopLosses.reportShrunk(makersStop, lots);
        }
        if (takersStop != null) {
            stopLosses.reportShrunk(takersStop, lots);
        }
        if (maker.special && maker.linked != null && makersStop == null) {
            cancelOtherLeg(maker, taker);
        }
        if (taker.special && taker.linked != null && takersStop == null) {
            cancelOtherLeg(taker, maker);
        }
    }

    /**
     * Whether the maker was a quote before this fill. The last fill of a take-profit order unlinks it from a stop that
     * stays open, after which it looks like a quote. Encoding version 9 counts that fill, and its logs must replay.
     */
    private boolean wasQuote(final EngineOrder maker, final EngineOrder shrunkStop) {
        return maker.isQuote() && (shrunkStop == null || !state.tellsExitsFromQuotes());
    }

    /** Cancels the stop leg of an OCO whose limit leg has traded, after any pending refill of the counterparty. */
    private void cancelOtherLeg(final EngineOrder leg, final EngineOrder counterpart) {
        final EngineOrder stopLeg = leg.linked;
        leg.linked = null;
        stopLeg.linked = null;
        if (counterpart.leaves() != 0 && counterpart.isResting() && counterpart.visible() == 0) {
            endingLeg = stopLeg;
        } else {
            execution.cancel(stopLeg, CancelReason.OCO, null);
        }
    }

    private void restOrClose(final EngineOrder order) {
        if (order.leaves() == 0) {
            execution.close(order);
        } else {
            state.openQuantities.recount(order);
        }
    }

    @Override
    public void onRefill(final EngineOrder maker) {
        maker.instrument.onQueued(maker);
        specialEvents.refilled(maker);
        if (endingLeg != null) {
            execution.cancel(endingLeg, CancelReason.OCO, null);
            endingLeg = null;
        }
    }

    @Override
    public void onSelfTrade(
            final EngineOrder maker, final EngineOrder taker, final long makerQuantity, final long takerQuantity) {
        if (takerQuantity == 0) {
            if (execution.stopLosses().outlivesSelfTrade(maker, taker)) {
                execution.stopLosses().withdraw(maker);
            } else {
                execution.end(maker, CancelReason.SELF_TRADE, true, null);
            }
            return;
        }
        final long displayed = maker.instrument.book.withdrawn(maker.side());
        if (maker.leaves() == 0) {
            maker.quantityLots -= makerQuantity;
            execution.endEmpty(maker, CancelReason.SELF_TRADE, makerQuantity, displayed);
        } else {
            execution.reduced(maker, CancelReason.SELF_TRADE, makerQuantity, displayed);
        }
        execution.decrementedTaker(taker, takerQuantity);
    }

    @Override
    public long allowed(final EngineOrder order) {
        return ReduceOnly.allowedLots(state.positions, order);
    }

    /** Positions belong to accounts. Earlier versions used the firm, and their logs must replay unchanged. */
    @Override
    public long positionKey(final EngineOrder order) {
        return state.guardsPositionsByAccount() ? order.account.id : order.owner();
    }

    @Override
    public void onGuarded(final EngineOrder order, final long quantity) {
        if (order.isResting()) {
            final long displayed = order.instrument.book.withdrawn(order.side());
            execution.reduced(order, CancelReason.REDUCE_ONLY, quantity, displayed);
        } else {
            execution.end(order, CancelReason.REDUCE_ONLY, true, null);
        }
    }

    private void settle(final EngineOrder order, final long quantity, final long notional, final long orderFee) {
        final Account account = order.account;
        final Asset base = order.instrument.base;
        final Asset quote = order.instrument.quote;
        final long hold = order.holdAfterFill();
        final long released = order.hold - hold;
        order.hold(hold);
        if (order.spendingLimit != null) {
            order.spendingLimit.spend(order.isBuy() ? notional + orderFee : quantity, state.time);
        }
        if (order.isBuy()) {
            account.takeHeld(quote, released);
            account.addAvailable(quote, released - notional - orderFee);
            account.addAvailable(base, quantity);
        } else {
            account.takeHeld(base, released);
            account.addAvailable(quote, notional - orderFee);
            if (released != quantity) {
                // Release the excess. An OCO limit leg that was reduced holds more than its own quantity, because its
                // hold also covers the other leg.
                account.addAvailable(base, released - quantity);
            }
        }
    }
}
