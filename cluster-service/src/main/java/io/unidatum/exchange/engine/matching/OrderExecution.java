package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.Placement;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.events.FirmEvents;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.PriceCollar;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OverdueOrders;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OpenOrders;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Executes accepted, amended and triggered orders against the book, and then rests, cancels or closes them. */
public final class OrderExecution implements MarketResumption {
    private final ExchangeState state;
    private final SnapshotBarrier barrier;
    private final OverdueOrders overdue;
    private final OpenOrders openOrders;
    private final AccountRegistry accounts;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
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
        this.barrier = state.barrier;
        this.overdue = state.overdue;
        this.openOrders = state.openOrders;
        this.accounts = state.accounts;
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
    public void begin(final int order, final Instrument instrument, final Outcome outcome) {
        if (orders.isConditional(order)) {
            startWaiting(order);
            outcome.openOrder(orders, order, instrument);
            cascade.electIfReached(order);
        } else {
            execute(order, instrument, outcome);
        }
    }

    /** Starts an OCO pair. The stop is checked against the last price only after the first leg has been started. */
    public void beginPair(final int first, final int stop, final Outcome outcome) {
        startWaiting(stop);
        final long stopId = orders.id(stop);
        begin(first, orders.instrument(first), outcome);
        final int stillWaiting = openOrders.get(stopId);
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
    public void execute(final int order, final Instrument instrument, final Outcome outcome) {
        if (overdue.mayExist()) {
            overdueRemoval.clearWayOf(order);
        }
        if (!orders.isSpecial(order) || passesPreMatchChecks(order, outcome)) {
            place(order, instrument, outcome);
        }
        if (instrument.highestTraded() != 0) {
            protections.fire();
            cascade.onTraded(instrument);
        }
    }

    private void place(final int order, final Instrument instrument, final Outcome outcome) {
        long worstTicks = orders.price(order);
        if (instrument.isRestricted()) {
            if (instrument.status() == InstrumentStatus.AUCTION) {
                rest(order, instrument, outcome);
                return;
            }
            if (instrument.status() == InstrumentStatus.HALTED) {
                // An earlier level of the same mass quote has breached the collar and halted the instrument.
                cancel(order, CancelReason.PRICE_COLLAR, outcome);
                return;
            }
            worstTicks = PriceCollar.worstTicks(orders, order, state.commandNumber());
        }
        final Placement placement = instrument.book.wouldMatch(orders.sideOrdinal(order), worstTicks)
                ? instrument.book.match(order, worstTicks)
                : Placement.PRICE_BEYOND_LIMIT;
        if (placement == Placement.FILLED) {
            outcome.order(orders, order, instrument, OrderStatus.FILLED);
            close(order);
        } else if (placement == Placement.SELF_TRADE) {
            cancelSelfTrade(order, outcome);
        } else if (instrument.isRestricted() && PriceCollar.hasStopped(orders, order, worstTicks)) {
            stopAtCollar(order, outcome);
        } else if (orders.isSpecial(order) && stopLosses.needsStandby(order)) {
            stopLosses.standBy(order);
            outcome.openOrder(orders, order, instrument);
        } else if (orders.mayRest(order)) {
            rest(order, instrument, outcome);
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
            outcome.openOrder(orders, order, instrument);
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
        barrier.preserveOrder(order);
        final Instrument instrument = orders.instrument(order);
        final boolean wasResting = orders.isResting(order);
        final long lots = orders.leaves(order);
        final long displayedLots = orders.visible(order);
        if (wasResting) {
            instrument.book.remove(order);
        } else if (terms.waitingPlace(order) != null) {
            instrument.triggers.remove(order);
        }
        end(order, instrument, reason, wasResting, lots, displayedLots, outcome);
    }

    /** As {@link #cancel}, for an order that has already been removed from its book. */
    void end(final int order, final CancelReason reason, final boolean wasResting, final Outcome outcome) {
        end(order, orders.instrument(order), reason, wasResting, orders.leaves(order), orders.visible(order), outcome);
    }

    /** Cancels an order that the book removed because its leaves quantity was decremented to zero. */
    void endEmpty(final int order, final CancelReason reason, final long lots, final long displayedLots) {
        end(order, orders.instrument(order), reason, true, lots, displayedLots, null);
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
        final boolean isSpecial = orders.isSpecial(order);
        if (orders.isOpen(order)) {
            openOrders.remove(order);
        }
        if (isSpecial && terms.expireTime(order) != 0) {
            state.deadlines.removeExpiry(orders.instrument(order), order);
        }
        if (isSpecial && lists.contains(order)) {
            exits.onClosed(order);
        }
        orders.release(order);
    }

    private void end(
            final int order,
            final Instrument instrument,
            final CancelReason reason,
            final boolean wasResting,
            final long lots,
            final long displayedLots,
            final Outcome outcome) {
        final int otherLeg = orders.isSpecial(order) ? leavePair(order, reason) : NO_ORDER;
        if (outcome != null) {
            outcome.cancelledOrder(orders, order, instrument, reason);
        }
        final int balance = accounts.balance(orders.account(order), instrument.heldSlot(orders.sideOrdinal(order)));
        accounts.holdAt(balance, -orders.hold(order));
        if (orders.hasExtras(order)) {
            funds.chargeTo(order, null);
        }
        events.cancelled(order, instrument, balance, reason, wasResting, lots, displayedLots);
        close(order);
        if (otherLeg != NO_ORDER) {
            cancel(otherLeg, reasonOfOtherLeg(reason), null);
        }
    }

    private static CancelReason reasonOfOtherLeg(final CancelReason reason) {
        return switch (reason) {
            case OTO, DELISTED, MARKET_CHANGED, RECOVERY -> reason;
            default -> CancelReason.OCO;
        };
    }

    /** Unlinks an order that is being cancelled. Returns its other leg, unless there is none or that stays open. */
    private int leavePair(final int order, final CancelReason reason) {
        if (terms.linked(order) == NO_ORDER) {
            return NO_ORDER;
        }
        if (stopLosses.outlivesCancel(terms.linked(order), reason)) {
            stopLosses.detach(order);
            return NO_ORDER;
        }
        return terms.unlink(order);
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
        final boolean postOnlyMarket = orders.instrument(order).status() == InstrumentStatus.POST_ONLY;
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
            end(order, orders.instrument(order), CancelReason.SELF_TRADE, false, decrementedLots, 0, outcome);
        } else {
            cancel(order, CancelReason.SELF_TRADE, outcome);
        }
    }

    private void rest(final int order, final Instrument instrument, final Outcome outcome) {
        final boolean isOpen = orders.isOpen(order);
        outcome.openOrder(orders, order, instrument);
        instrument.rest(order);
        if (isOpen) {
            state.openQuantities.recount(order);
        } else {
            register(order);
        }
        events.rested(order, instrument);
        if (instrument.triggers.hasStandby() && instrument.status() == InstrumentStatus.OPEN) {
            cascade.resume(instrument);
        }
    }

    private void register(final int order) {
        final boolean expires = orders.isSpecial(order) && terms.expireTime(order) != 0;
        openOrders.add(order);
        if (expires) {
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
