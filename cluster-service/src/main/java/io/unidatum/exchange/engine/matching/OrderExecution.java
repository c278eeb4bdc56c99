package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.book.Placement;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.PriceCollar;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Executes accepted, amended and triggered orders against the book, and then rests, cancels or closes them. */
public final class OrderExecution implements MarketResumption {
    private final ExchangeState state;
    private final OrderEvents events;
    private final SpecialOrderEvents specialEvents;
    private final TriggerCascade cascade;
    private final Exits exits;
    private final StopLosses stopLosses;
    private final MakerProtections protections;
    private final AuctionEntrants entrants;
    private final OverdueRemoval overdueRemoval;
    private final FillOrKill fillOrKill;
    private MarketStatus market;
    /** The lots that self-trade prevention last removed from the order being executed. */
    private long decrementedLots;

    public OrderExecution(
            final ExchangeState state,
            final OrderEvents events,
            final SpecialOrderEvents specialEvents,
            final FirmEvents firmEvents) {
        this.state = state;
        this.events = events;
        this.specialEvents = specialEvents;
        exits = new Exits(state, events, this);
        protections = new MakerProtections(state, firmEvents, new MassCancellation(state, this));
        stopLosses = new StopLosses(state, events, exits);
        entrants = new AuctionEntrants(state, this);
        overdueRemoval = new OverdueRemoval(state, this);
        fillOrKill = new FillOrKill(state, overdueRemoval);
        cascade = new TriggerCascade(state, events, specialEvents, this, exits);
    }

    public TriggerCascade cascade() {
        return cascade;
    }

    public MakerProtections protections() {
        return protections;
    }

    public StopLosses stopLosses() {
        return stopLosses;
    }

    public AuctionEntrants entrants() {
        return entrants;
    }

    public OverdueRemoval overdueRemoval() {
        return overdueRemoval;
    }

    public Exits exits() {
        return exits;
    }

    /** Executes an accepted order, or adds it to the trigger book if it is conditional. */
    public void begin(final EngineOrder order, final Outcome outcome) {
        if (order.isConditional()) {
            startWaiting(order);
            outcome.order(order, OrderStatus.NEW);
            cascade.electIfReached(order);
        } else {
            execute(order, outcome);
        }
    }

    /** Starts an OCO pair. The stop is checked against the last price only after the first leg has been started. */
    public void beginPair(final EngineOrder first, final EngineOrder stop, final Outcome outcome) {
        startWaiting(stop);
        final long stopId = stop.id;
        begin(first, outcome);
        final EngineOrder stillWaiting = state.openOrders.get(stopId);
        if (stillWaiting != null && stillWaiting.waitingPlace == OrderPlace.WAITING) {
            cascade.electIfReached(stillWaiting);
        }
    }

    /** Registers an accepted exit as pending until its entry fills. */
    public void startPending(final EngineOrder order) {
        order.instrument.triggers.addPending(order);
        register(order);
    }

    /** Adds an accepted order to the trigger book without checking its trigger. */
    private void startWaiting(final EngineOrder order) {
        order.instrument.triggers.add(order);
        register(order);
    }

    /** Injects the component that halts instruments. Called once. */
    public void market(final MarketStatus marketStatus) {
        market = marketStatus;
    }

    @Override
    public void onAuctionTraded(final Instrument instrument, final long lowestTicks, final long highestTicks) {
        cascade.onTraded(instrument);
    }

    @Override
    public void onResumed(final Instrument instrument) {
        cascade.resume(instrument);
    }

    /** Matches the order, then rests or closes it. The caller has already placed its hold and written its event. */
    public void execute(final EngineOrder order, final Outcome outcome) {
        final Instrument instrument = order.instrument;
        if (state.overdue.mayExist()) {
            overdueRemoval.clearWayOf(order);
        }
        if (!order.special || passesPreMatchChecks(order, outcome)) {
            place(order, outcome);
        }
        if (instrument.highestTraded != 0) {
            protections.fire();
            cascade.onTraded(instrument);
        }
    }

    private void place(final EngineOrder order, final Outcome outcome) {
        final Instrument instrument = order.instrument;
        long worstTicks = order.price();
        if (instrument.isRestricted) {
            if (instrument.status == InstrumentStatus.AUCTION) {
                rest(order, outcome);
                return;
            }
            if (instrument.status == InstrumentStatus.HALTED) {
                // An earlier level of the same mass quote has breached the collar and halted the instrument.
                cancel(order, CancelReason.PRICE_COLLAR, outcome);
                return;
            }
            worstTicks = PriceCollar.worstTicks(order, state.commandNumber);
        }
        final Placement placement = instrument.book.match(order, worstTicks);
        if (placement == Placement.FILLED) {
            outcome.order(order, OrderStatus.FILLED);
            close(order);
        } else if (placement == Placement.SELF_TRADE) {
            cancelSelfTrade(order, outcome);
        } else if (PriceCollar.hasStopped(order, worstTicks)) {
            stopAtCollar(order, outcome);
        } else if (order.special && stopLosses.needsStandby(order)) {
            stopLosses.standBy(order);
            outcome.order(order, order.openStatus());
        } else if (order.mayRest) {
            rest(order, outcome);
        } else {
            cancelRemainder(order, outcome);
        }
    }

    /** Halts the instrument. A triggered order waits for the auction that reopens it; any other is cancelled. */
    private void stopAtCollar(final EngineOrder order, final Outcome outcome) {
        final Instrument instrument = order.instrument;
        // A partly filled market entry must not wait for the auction, where its remainder could trade with its own
        // take-profit order.
        final boolean hasWokenExits = order.isMarket()
                && order.list != null
                && order.list.exit != null
                && order.leaves() != order.quantityLots;
        if (state.hasLastingStops() && order.isConditional() && !hasWokenExits) {
            instrument.triggers.addInterrupted(order);
            state.openQuantities.recount(order);
            outcome.order(order, order.openStatus());
        } else {
            cancel(order, CancelReason.PRICE_COLLAR, outcome);
        }
        market.haltByCollar(instrument);
    }

    /** Cancels the unmatched remainder of an order that cannot rest. */
    void cancelRemainder(final EngineOrder order, final Outcome outcome) {
        cancel(order, remainderReason(order), outcome);
    }

    /**
     * Cancels an order's remaining quantity: removes it from the order book or trigger book, releases its hold and
     * writes OrderCancelled. A linked OCO leg is cancelled too, unless it is a stop-loss that survives. The order must
     * not be used afterwards.
     *
     * @param order an order that is open or being executed.
     * @param outcome receives the order's final state; null if the command is not about this order.
     */
    public void cancel(final EngineOrder order, final CancelReason reason, final Outcome outcome) {
        state.barrier.preserve(order);
        final boolean wasResting = order.isResting();
        if (wasResting) {
            order.instrument.book.remove(order);
        } else if (order.waitingPlace != null) {
            order.instrument.triggers.remove(order);
        }
        end(order, reason, wasResting, outcome);
    }

    /** As {@link #cancel}, for an order that has already been removed from its book. */
    void end(final EngineOrder order, final CancelReason reason, final boolean wasResting, final Outcome outcome) {
        end(order, reason, wasResting, order.leaves(), order.visible(), outcome);
    }

    /** Cancels an order that the book removed because its leaves quantity was decremented to zero. */
    void endEmpty(final EngineOrder order, final CancelReason reason, final long lots, final long displayedLots) {
        end(order, reason, true, lots, displayedLots, null);
    }

    /** Updates an open order's total quantity and hold after its leaves quantity was reduced, and writes the event. */
    void reduced(final EngineOrder order, final CancelReason reason, final long lots, final long displayedLots) {
        order.quantityLots -= lots;
        order.rehold();
        if (order.registered) {
            state.openQuantities.recount(order);
        }
        specialEvents.reduced(order, reason, lots, displayedLots);
    }

    /** Called when self-trade prevention has decremented the order being executed. */
    void decrementedTaker(final EngineOrder order, final long lots) {
        decrementedLots = lots;
        if (order.leaves() == 0) {
            // Nothing is left. The order is cancelled when matching returns, with this as the cancelled quantity.
            order.quantityLots -= lots;
        } else {
            reduced(order, CancelReason.SELF_TRADE, lots, 0);
        }
    }

    /** Unregisters a finished order and returns it to the pool. It must not be used afterwards. */
    void close(final EngineOrder order) {
        if (order.registered) {
            state.openOrders.remove(order);
        }
        if (order.special && order.expireTime != 0) {
            state.deadlines.removeExpiry(order);
        }
        if (order.special && order.list != null) {
            exits.onClosed(order);
        }
        state.positions.release(order);
        state.orderPool.release(order);
    }

    private void end(
            final EngineOrder order,
            final CancelReason reason,
            final boolean wasResting,
            final long lots,
            final long displayedLots,
            final Outcome outcome) {
        if (order.linked != null && stopLosses.outlivesCancel(order.linked, reason)) {
            stopLosses.detach(order);
        }
        order.account.hold(order.heldAsset(), -order.hold);
        order.hold(0);
        events.cancelled(order, reason, wasResting, lots, displayedLots);
        if (outcome != null) {
            outcome.cancelledOrder(order, reason);
        }
        final EngineOrder otherLeg = order.linked;
        close(order);
        if (otherLeg != null) {
            otherLeg.linked = null;
            cancel(otherLeg, reason == CancelReason.OTO ? reason : CancelReason.OCO, null);
        }
    }

    /**
     * Applies the checks that only special orders need before they are matched, and returns false if one cancels the
     * order.
     */
    private boolean passesPreMatchChecks(final EngineOrder order, final Outcome outcome) {
        if (order.has(OrderFlag.REDUCE_ONLY) && !reduceToPosition(order, outcome)) {
            return false;
        }
        if ((order.isConditional() || order.list != null) && violatesPostOnly(order)) {
            cancel(order, CancelReason.POST_ONLY, outcome);
            return false;
        }
        if (order.timeInForce() == TimeInForce.FOK && !fillOrKill.fills(order)) {
            cancel(order, CancelReason.FILL_OR_KILL, outcome);
            return false;
        }
        return true;
    }

    /** Whether a triggered or activated order would violate a post-only rule. Other orders are rejected on entry. */
    private static boolean violatesPostOnly(final EngineOrder order) {
        final boolean postOnlyMarket = order.instrument.status == InstrumentStatus.POST_ONLY;
        return postOnlyMarket && !order.mayRest
                || (postOnlyMarket || order.has(OrderFlag.POST_ONLY))
                        && MarketAccess.wouldTake(order.instrument, order.side(), order.price());
    }

    private boolean reduceToPosition(final EngineOrder order, final Outcome outcome) {
        final long allowed = ReduceOnly.allowedLots(state.positions, order);
        if (allowed == 0) {
            cancel(order, CancelReason.REDUCE_ONLY, outcome);
            return false;
        }
        if (allowed < order.leaves()) {
            final long excess = order.leaves() - allowed;
            order.reopen(order.price(), allowed);
            reduced(order, CancelReason.REDUCE_ONLY, excess, 0);
        }
        return true;
    }

    private void cancelSelfTrade(final EngineOrder order, final Outcome outcome) {
        if (order.leaves() == 0) {
            end(order, CancelReason.SELF_TRADE, false, decrementedLots, 0, outcome);
        } else {
            cancel(order, CancelReason.SELF_TRADE, outcome);
        }
    }

    private void rest(final EngineOrder order, final Outcome outcome) {
        order.instrument.rest(order);
        if (!order.registered) {
            register(order);
        } else {
            state.openQuantities.recount(order);
        }
        events.rested(order);
        outcome.order(order, order.openStatus());
        if (order.instrument.triggers.hasStandby() && order.instrument.status == InstrumentStatus.OPEN) {
            cascade.resume(order.instrument);
        }
    }

    private void register(final EngineOrder order) {
        state.openOrders.add(order);
        if (order.special && order.expireTime != 0) {
            state.deadlines.addExpiry(order);
        }
    }

    private static CancelReason remainderReason(final EngineOrder order) {
        if (!order.isMarket()) {
            return CancelReason.IOC_REMAINDER;
        }
        return order.instrument.book.best(order.side().opposite()) == null
                ? CancelReason.NO_LIQUIDITY
                : CancelReason.PROTECTION_PRICE;
    }
}
