package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.Placement;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.PriceCollar;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.ListTerms;
import io.unidatum.exchange.engine.state.OrderFunds;
import io.unidatum.exchange.engine.state.OrderRecords;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.SpecialTerms;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Executes accepted, amended and triggered orders against the book, and then rests, cancels or closes them. */
public final class OrderExecution implements MarketResumption {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final SpecialTerms terms;
    private final ListTerms lists;
    private final OrderFunds funds;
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
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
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
    public void begin(final int order, final Outcome outcome) {
        if (orders.isConditional(order)) {
            startWaiting(order);
            outcome.order(orders, order, OrderStatus.NEW);
            cascade.electIfReached(order);
        } else {
            execute(order, outcome);
        }
    }

    /** Starts an OCO pair. The stop is checked against the last price only after the first leg has been started. */
    public void beginPair(final int first, final int stop, final Outcome outcome) {
        startWaiting(stop);
        final long stopId = orders.id(stop);
        begin(first, outcome);
        final int stillWaiting = state.openOrders.get(stopId);
        if (stillWaiting != NO_ORDER && terms.waitingPlace(stillWaiting) == OrderPlace.WAITING) {
            cascade.electIfReached(stillWaiting);
        }
    }

    /** Registers an accepted exit as pending until its entry fills. */
    public void startPending(final int order) {
        orders.instrument(order).triggers.addPending(order);
        register(order);
    }

    /** Adds an accepted order to the trigger book without checking its trigger. */
    private void startWaiting(final int order) {
        orders.instrument(order).triggers.add(order);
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
    public void execute(final int order, final Outcome outcome) {
        final Instrument instrument = orders.instrument(order);
        if (state.overdue.mayExist()) {
            overdueRemoval.clearWayOf(order);
        }
        if (!orders.isSpecial(order) || passesPreMatchChecks(order, outcome)) {
            place(order, outcome);
        }
        if (instrument.highestTraded != 0) {
            protections.fire();
            cascade.onTraded(instrument);
        }
    }

    private void place(final int order, final Outcome outcome) {
        final Instrument instrument = orders.instrument(order);
        long worstTicks = orders.price(order);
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
            worstTicks = PriceCollar.worstTicks(orders, order, state.commandNumber);
        }
        final Placement placement = instrument.book.match(order, worstTicks);
        if (placement == Placement.FILLED) {
            outcome.order(orders, order, OrderStatus.FILLED);
            close(order);
        } else if (placement == Placement.SELF_TRADE) {
            cancelSelfTrade(order, outcome);
        } else if (PriceCollar.hasStopped(orders, order, worstTicks)) {
            stopAtCollar(order, outcome);
        } else if (orders.isSpecial(order) && stopLosses.needsStandby(order)) {
            stopLosses.standBy(order);
            outcome.order(orders, order, orders.openStatus(order));
        } else if (orders.mayRest(order)) {
            rest(order, outcome);
        } else {
            cancelRemainder(order, outcome);
        }
    }

    /** Halts the instrument. A triggered order waits for the auction that reopens it; any other is cancelled. */
    private void stopAtCollar(final int order, final Outcome outcome) {
        final Instrument instrument = orders.instrument(order);
        // A partly filled market entry must not wait for the auction, where its remainder could trade with its own
        // take-profit order.
        final boolean hasWokenExits = orders.isMarket(order)
                && lists.openExit(order) != NO_ORDER
                && orders.leaves(order) != orders.quantityLots(order);
        if (state.hasLastingStops() && orders.isConditional(order) && !hasWokenExits) {
            instrument.triggers.addInterrupted(order);
            state.openQuantities.recount(order);
            outcome.order(orders, order, orders.openStatus(order));
        } else {
            cancel(order, CancelReason.PRICE_COLLAR, outcome);
        }
        market.haltByCollar(instrument);
    }

    /** Cancels the unmatched remainder of an order that cannot rest. */
    void cancelRemainder(final int order, final Outcome outcome) {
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
    public void cancel(final int order, final CancelReason reason, final Outcome outcome) {
        state.barrier.preserveOrder(order);
        final boolean wasResting = orders.isResting(order);
        if (wasResting) {
            orders.instrument(order).book.remove(order);
        } else if (terms.waitingPlace(order) != null) {
            orders.instrument(order).triggers.remove(order);
        }
        end(order, reason, wasResting, outcome);
    }

    /** As {@link #cancel}, for an order that has already been removed from its book. */
    void end(final int order, final CancelReason reason, final boolean wasResting, final Outcome outcome) {
        end(order, reason, wasResting, orders.leaves(order), orders.visible(order), outcome);
    }

    /** Cancels an order that the book removed because its leaves quantity was decremented to zero. */
    void endEmpty(final int order, final CancelReason reason, final long lots, final long displayedLots) {
        end(order, reason, true, lots, displayedLots, null);
    }

    /** Updates an open order's hold after its leaves quantity was reduced, and writes the event. */
    void reduced(final int order, final CancelReason reason, final long lots, final long displayedLots) {
        funds.rehold(order);
        if (orders.isOpen(order)) {
            state.openQuantities.recount(order);
        }
        specialEvents.reduced(order, reason, lots, displayedLots);
    }

    /** Called when self-trade prevention has decremented the order being executed. */
    void decrementedTaker(final int order, final long lots) {
        decrementedLots = lots;
        // With nothing left, the order is cancelled when matching returns, with this as the cancelled quantity.
        if (orders.leaves(order) != 0) {
            reduced(order, CancelReason.SELF_TRADE, lots, 0);
        }
    }

    /** Unregisters a finished order and frees its record. It must not be used afterwards. */
    void close(final int order) {
        if (orders.isOpen(order)) {
            state.openOrders.remove(order);
        }
        if (terms.expireTime(order) != 0) {
            state.deadlines.removeExpiry(orders.instrument(order), order);
        }
        if (lists.contains(order)) {
            exits.onClosed(order);
        }

        orders.release(order);
    }

    private void end(
            final int order,
            final CancelReason reason,
            final boolean wasResting,
            final long lots,
            final long displayedLots,
            final Outcome outcome) {
        if (terms.linked(order) != NO_ORDER && stopLosses.outlivesCancel(terms.linked(order), reason)) {
            stopLosses.detach(order);
        }
        funds.holdExactly(order, 0);
        events.cancelled(order, reason, wasResting, lots, displayedLots);
        if (outcome != null) {
            outcome.cancelledOrder(orders, order, reason);
        }
        final int otherLeg = terms.linked(order) == NO_ORDER ? NO_ORDER : terms.unlink(order);
        close(order);
        if (otherLeg != NO_ORDER) {

            cancel(otherLeg, reason == CancelReason.OTO ? reason : CancelReason.OCO, null);
        }
    }

    /**
     * Applies the checks that only special orders need before they are matched, and returns false if one cancels the
     * order.
     */
    private boolean passesPreMatchChecks(final int order, final Outcome outcome) {
        if (orders.has(order, OrderFlag.REDUCE_ONLY) && !reduceToPosition(order, outcome)) {
            return false;
        }
        if ((orders.isConditional(order) || lists.contains(order)) && violatesPostOnly(order)) {
            cancel(order, CancelReason.POST_ONLY, outcome);
            return false;
        }
        if (orders.timeInForce(order) == TimeInForce.FOK && !fillOrKill.fills(order)) {
            cancel(order, CancelReason.FILL_OR_KILL, outcome);
            return false;
        }
        return true;
    }

    /** Whether a triggered or activated order would violate a post-only rule. Other orders are rejected on entry. */
    private boolean violatesPostOnly(final int order) {
        final boolean postOnlyMarket = orders.instrument(order).status == InstrumentStatus.POST_ONLY;
        return postOnlyMarket && !orders.mayRest(order)
                || (postOnlyMarket || orders.has(order, OrderFlag.POST_ONLY))
                        && MarketAccess.wouldTake(orders.instrument(order), orders.side(order), orders.price(order));
    }

    private boolean reduceToPosition(final int order, final Outcome outcome) {
        final long allowed = ReduceOnly.allowedLots(state, order);
        if (allowed == 0) {
            cancel(order, CancelReason.REDUCE_ONLY, outcome);
            return false;
        }
        if (allowed < orders.leaves(order)) {
            final long excess = orders.leaves(order) - allowed;
            orders.reopen(order, orders.price(order), allowed);
            reduced(order, CancelReason.REDUCE_ONLY, excess, 0);
        }
        return true;
    }

    private void cancelSelfTrade(final int order, final Outcome outcome) {
        if (orders.leaves(order) == 0) {
            end(order, CancelReason.SELF_TRADE, false, decrementedLots, 0, outcome);
        } else {
            cancel(order, CancelReason.SELF_TRADE, outcome);
        }
    }

    private void rest(final int order, final Outcome outcome) {
        orders.instrument(order).rest(order);
        if (!orders.isOpen(order)) {
            register(order);
        } else {
            state.openQuantities.recount(order);
        }
        events.rested(order);
        outcome.order(orders, order, orders.openStatus(order));
        if (orders.instrument(order).triggers.hasStandby()
                && orders.instrument(order).status == InstrumentStatus.OPEN) {
            cascade.resume(orders.instrument(order));
        }
    }

    private void register(final int order) {
        state.openOrders.add(order);
        if (terms.expireTime(order) != 0) {
            state.deadlines.addExpiry(orders.instrument(order), order);
        }
    }

    private CancelReason remainderReason(final int order) {
        if (!orders.isMarket(order)) {
            return CancelReason.IOC_REMAINDER;
        }
        return orders.instrument(order).book.best(orders.side(order).opposite()) == null
                ? CancelReason.NO_LIQUIDITY
                : CancelReason.PROTECTION_PRICE;
    }
}
