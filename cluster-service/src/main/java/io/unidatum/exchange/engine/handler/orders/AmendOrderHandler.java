package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;
import static io.unidatum.exchange.protocol.LittleEndian.getLong;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.CurrentRates;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.OrderListRules;
import io.unidatum.exchange.engine.rules.OrderRules;
import io.unidatum.exchange.engine.rules.ProtectionPrice;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.rules.SideCapacity;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.engine.state.trading.TriggerBook;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles AmendOrder. A quantity reduction at the same price keeps time priority; any other change removes the order
 * from the book and executes it again. A conditional order keeps waiting unless its new trigger has been reached. An
 * exit that is tied to other orders can change its prices, but not its quantity.
 */
public final class AmendOrderHandler implements CommandHandler {

    private final ExchangeState state;
    private final SideCapacity sideCapacity;
    private final OrderRecords orders;
    private final OrderExtras extras;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final OrderFunds funds;
    private final AccountRegistry accounts;
    private final CurrentRates rates;
    private final RiskRules riskRules;
    private final OrderEvents events;
    private final OrderExecution execution;
    private final OrderListRules listRules;

    /** The current command's values; 0 leaves one unchanged. */
    private long newPrice;

    private long newQuantity;
    private long newStopPrice;

    /** What {@link #resolve} has found out about the order and its amendment. */
    private Instrument instrument;

    private long oldLots;
    private long oldStopTicks;
    private long newLots;
    private long newStopTicks;
    /** OVERFLOW if it is derived from a stop price and out of range. */
    private long newTicks;

    private int otherLeg;
    private boolean isTied;
    private boolean isWaiting;
    private boolean isReductionInPlace;

    public AmendOrderHandler(final ExchangeState state, final OrderEvents events, final OrderExecution execution) {
        this.state = state;
        this.sideCapacity = new SideCapacity(state);
        this.orders = state.orders;
        this.extras = state.extras;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
        this.accounts = state.accounts;
        this.rates = new CurrentRates(state);
        this.riskRules = new RiskRules(state);
        this.events = events;
        this.execution = execution;
        this.listRules = new OrderListRules(state);
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        read(command);
        final int account = state.accounts.of(command);
        if (account == NO_ACCOUNT) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final int order = state.openOrders.named(account, command.order());
        if (order == NO_ORDER) {
            return RejectReason.UNKNOWN_ORDER;
        }
        resolve(order);
        if (awaitsExecution(order) && !execution.stopLosses().isLasting(order)) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (isTied && !isMove(order) || newStopPrice != 0 && !state.hasAdvancedOrders()) {
            return RejectReason.UNSUPPORTED;
        }
        if (state.retention.isOrderEntrySuspended() && !isReductionInPlace) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        RejectReason reason = checkValues(order);
        if (reason == RejectReason.NONE) {
            reason = checkChange(order);
        }
        if (reason == RejectReason.NONE) {
            reason = checkAccess(order, command.now());
        }
        return reason == RejectReason.NONE ? amend(order, command, outcome) : reason;
    }

    /** Reads the bytes directly, because the generated decoder would find its buffer again for each field. */
    private void read(final Command command) {
        final byte[] bytes = command.bytes();
        final int block = command.blockOffset();
        final boolean hasStopPrice =
                command.version(AmendOrderDecoder.BLOCK_LENGTH) >= AmendOrderDecoder.newStopPriceSinceVersion();
        final long stopPrice =
                hasStopPrice ? getLong(bytes, block + AmendOrderDecoder.newStopPriceEncodingOffset()) : 0;
        newPrice = getLong(bytes, block + AmendOrderDecoder.newPriceEncodingOffset());
        newQuantity = getLong(bytes, block + AmendOrderDecoder.newQuantityEncodingOffset());
        newStopPrice = stopPrice == AmendOrderDecoder.newStopPriceNullValue() ? 0 : stopPrice;
    }

    /** Derives the new values in ticks and lots. They mean nothing unless {@link #checkValues} passes. */
    private void resolve(final int order) {
        final boolean isSpecial = orders.isSpecial(order);
        instrument = orders.instrument(order);
        oldLots = orders.quantityLots(order);
        oldStopTicks = isSpecial ? terms.stopTicks(order) : 0;
        otherLeg = isSpecial ? terms.linked(order) : NO_ORDER;
        isTied = isSpecial && lists.isTied(order);
        isWaiting = isSpecial && terms.waitingPlace(order) != null;

        newLots = newQuantity == 0 ? oldLots : instrument.lots(newQuantity);
        newStopTicks = newStopPrice == 0 ? oldStopTicks : instrument.ticks(newStopPrice);
        // A market order's price is derived from its trigger.
        final boolean movesProtectionPrice = newStopTicks != oldStopTicks && orders.isMarket(order);
        if (newPrice != 0) {
            newTicks = instrument.ticks(newPrice);
        } else if (movesProtectionPrice) {
            newTicks = ProtectionPrice.ticks(instrument, orders.side(order), newStopTicks);
        } else {
            newTicks = orders.price(order);
        }
        isReductionInPlace = orders.isResting(order)
                && newTicks == orders.price(order)
                && !movesProtectionPrice
                && newLots < oldLots;
    }

    /** Whether an order has been triggered, and waits for its turn or for the end of an auction. */
    private boolean awaitsExecution(final int order) {
        return isWaiting && terms.waitingPlace(order) == OrderPlace.TRIGGERED
                || orders.isResting(order) && !orders.mayRest(order);
    }

    private boolean isMove(final int order) {
        return state.allowsMovingTiedOrders()
                && listRules.mayMove(order)
                && (newQuantity == 0 || newQuantity == orders.quantity(order));
    }

    private RejectReason checkValues(final int order) {
        if (newPrice != 0) {
            final RejectReason reason =
                    orders.isMarket(order) ? RejectReason.INVALID_PRICE : OrderRules.checkPrice(instrument, newPrice);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        if (newQuantity != 0) {
            final RejectReason reason = OrderRules.checkQuantity(instrument, newQuantity);
            if (reason != RejectReason.NONE && !mayStayOversized(reason)) {
                return reason;
            }
            if (orders.display(order) != 0 && !OrderTermRules.isDisplayEnough(orders.display(order), newLots)) {
                return RejectReason.INVALID_DISPLAY_QUANTITY;
            }
        }

        if (newStopPrice == 0) {
            return RejectReason.NONE;
        }
        final boolean mayHaveStopPrice = (isWaiting || orders.isMarket(order))
                && OrderTypes.hasStopPrice(orders.type(order))
                && newStopPrice > 0
                && !wouldUndoTrigger(order);
        return mayHaveStopPrice && instrument.tick().divides(newStopPrice)
                ? RejectReason.NONE
                : RejectReason.INVALID_STOP_PRICE;
    }

    /** An order that is above its instrument's largest, because that was lowered, may change unless it grows. */
    private boolean mayStayOversized(final RejectReason reason) {
        return reason == RejectReason.QUANTITY_TOO_LARGE && newLots <= oldLots && state.allowsReducingOversizedOrders();
    }

    /**
     * Returns whether the amendment gives an already triggered order a stop price that the last price has not reached.
     * This is not allowed, because triggering is irreversible: a new stop price then only moves the order's protection
     * price.
     */
    private boolean wouldUndoTrigger(final int order) {
        final long lastPrice = instrument.lastPrice();
        return (orders.has(order, OrderFlag.SUSPENDED) || orders.isResting(order))
                && newStopTicks != oldStopTicks
                && (orders.isBuy(order) ? newStopPrice > lastPrice : newStopPrice < lastPrice);
    }

    private RejectReason checkChange(final int order) {
        if (newLots <= oldLots - orders.leaves(order)) {
            return RejectReason.QUANTITY_BELOW_FILLED;
        }
        final boolean samePrices = (newPrice == 0 || newTicks == orders.price(order)) && newStopTicks == oldStopTicks;
        return newLots == oldLots && samePrices ? RejectReason.NOTHING_TO_AMEND : RejectReason.NONE;
    }

    private RejectReason checkAccess(final int order, final long now) {
        if (accounts.isBlocked(orders.account(order))) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (instrument.isRestricted()) {
            final RejectReason reason = MarketAccess.checkAmend(
                    orders, order, orders.has(order, OrderFlag.POST_ONLY), isWaiting, isReductionInPlace, newTicks);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        return accounts.isWithinRate(orders.account(order), now) ? RejectReason.NONE : RejectReason.RATE_LIMITED;
    }

    private RejectReason amend(final int order, final Command command, final Outcome outcome) {
        final int account = orders.account(order);
        final long oldLeaves = orders.leaves(order);
        final long leaves = newLots - (oldLots - oldLeaves);
        final long ticks = newTicks;
        if (ticks == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (state.enforcesMinimumSize()
                && !orders.isMarket(order)
                && !isTied
                && instrument.isTooSmall(ticks, newLots)
                && !isAllowedReduction(order)) {
            return RejectReason.ORDER_TOO_SMALL;
        }
        if (newStopTicks != oldStopTicks
                && !orders.has(order, OrderFlag.PENDING | OrderFlag.SUSPENDED)
                && !orders.isResting(order)
                && terms.wouldTriggerAt(order, newStopTicks)) {
            return RejectReason.WOULD_TRIGGER;
        }

        if (orders.has(order, OrderFlag.POST_ONLY)
                && orders.isResting(order)
                && !isReductionInPlace
                && MarketAccess.wouldTake(instrument, orders.side(order), ticks)) {
            return RejectReason.POST_ONLY_WOULD_TAKE;
        }
        final RejectReason reason = checkLimits(order, ticks, leaves);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final int holder = otherLeg == NO_ORDER ? order : terms.holder(order);
        final long hold = isTied ? funds.tiedHoldAt(order, ticks) : rates.holdFor(order, instrument, ticks, leaves);
        if (hold == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        final int balance = accounts.balance(account, instrument.heldSlot(orders.sideOrdinal(order)));
        if (hold - orders.hold(holder) > accounts.availableAt(balance)) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        if (!instrument.hasAmpleRoomFor(orders.sideOrdinal(order), leaves - oldLeaves)
                && !fitsReserve(order, leaves - oldLeaves)) {
            return sideCapacity.refusal();
        }

        final boolean mayBeCharged = accounts.hasSpendingLimits(account);
        final KeySpendingLimit spendingLimit = mayBeCharged ? spendingLimit(order, command) : null;
        if (spendingLimit != null && !covers(spendingLimit, order, hold, command.now())) {
            return RejectReason.SPENDING_LIMIT;
        }

        accounts.holdAt(balance, hold - orders.hold(holder));
        accounts.countOrder(account, command.now());
        funds.changeHold(holder, hold);
        if (mayBeCharged) {
            chargeTo(order, spendingLimit);
        }
        if (command.connectionId() != 0
                && !isReductionInPlace
                && state.movesOrdersToLatestConnection()
                && state.connections.get(account, command.connectionId()) != null) {
            takeOver(order, command.connectionId());
            if (otherLeg != NO_ORDER) {
                takeOver(otherLeg, command.connectionId());
            }
        }
        if (orders.isSpecial(order) && lists.contains(order) && leaves > oldLeaves) {
            lists.exemptKey(order, 0);
        }
        rates.beforeResize(order, instrument, leaves);
        if (isWaiting) {
            change(order, ticks, leaves, outcome);
        } else if (isReductionInPlace) {
            reduce(order, leaves, outcome);
        } else {
            replace(order, ticks, leaves, outcome);
        }
        return RejectReason.NONE;
    }

    /** A minimum value that an operator has raised does not keep an order from being reduced at its price. */
    private boolean isAllowedReduction(final int order) {
        return newLots < oldLots
                && newTicks == orders.price(order)
                && instrument.notional(newTicks, newLots) >= ProtocolLimits.MIN_NOTIONAL;
    }

    /** Lowering a bid is checked like adding one, because it frees the funds for the next. */
    private boolean fitsReserve(final int order, final long moreLots) {
        if (!orders.mayRest(order) && !orders.isResting(order)) {
            return true;
        }
        final boolean isCheap = (moreLots > 0 || newTicks < orders.price(order))
                && SideCapacity.isCheapBid(instrument, orders.sideOrdinal(order), newTicks);
        return sideCapacity.check(order, moreLots, isCheap) == RejectReason.NONE;
    }

    /**
     * Unless the order is only reduced, all of it is charged to the amending key. Otherwise a key could bypass its
     * limit by amending orders placed with other keys.
     */
    private KeySpendingLimit spendingLimit(final int order, final Command command) {
        return isReductionInPlace || isExempt(order, command)
                ? funds.spendingLimit(order)
                : state.spendingLimits.of(orders.account(order), command.actor(), orders.heldAsset(order));
    }

    private boolean covers(final KeySpendingLimit limit, final int order, final long hold, final long now) {
        if (limit == funds.spendingLimit(order)) {
            return KeySpendingLimit.covers(limit, hold - orders.hold(terms.holder(order)), now);
        }
        // Do not move an exit to another key's spending limit while its entry is open. The exit's hold can still grow
        // as the entry fills, and that growth cannot be rejected if it exceeds the limit.
        return lists.openEntry(order) == NO_ORDER && KeySpendingLimit.covers(limit, hold, now);
    }

    private void chargeTo(final int order, final KeySpendingLimit limit) {
        funds.chargeTo(order, limit);
        if (otherLeg != NO_ORDER) {
            funds.chargeTo(otherLeg, limit);
        }
    }

    /**
     * Moves an order to the connection that has amended it. An order with a trigger, or of a list or pair, stays
     * without one if it had none: moving a stop-loss must not make it end with a session.
     */
    private void takeOver(final int order, final long connectionId) {
        if (extras.connectionId(order) != 0
                || orders.isLimit(order) && terms.linked(order) == NO_ORDER && !lists.contains(order)) {
            state.connections.assign(order, connectionId);
        }
    }

    private RejectReason checkLimits(final int order, final long ticks, final long leaves) {
        if (!isTied) {
            return leaves > orders.leaves(order) || ticks > orders.price(order)
                    ? riskRules.checkAmended(order, ticks, newLots, leaves)
                    : RejectReason.NONE;
        }
        final RejectReason reason = listRules.checkMove(order, ticks, newStopTicks);
        if (reason != RejectReason.NONE || ticks <= orders.price(order)) {
            return reason;
        }
        // Check an exit order at the quantity that it would reach if its entry order filled completely.
        final int entry = orders.has(order, OrderFlag.PENDING) ? NO_ORDER : lists.openEntry(order);
        final long lots = oldLots + (entry == NO_ORDER ? 0 : orders.leaves(entry));
        return riskRules.checkOrder(orders.account(order), instrument, lots, instrument.notional(ticks, lots));
    }

    /**
     * Returns whether the amendment is exempt from spending limits. It is exempt if the order is an exit funded by an
     * entry that the same API key placed, and the amendment does not enlarge it.
     */
    private boolean isExempt(final int order, final Command command) {
        return lists.contains(order)
                && lists.exemptKey(order) != 0
                && lists.exemptKey(order) == command.actor()
                && newLots <= oldLots;
    }

    private void reduce(final int order, final long leaves, final Outcome outcome) {
        final long oldLeaves = orders.leaves(order);
        final long oldVisible = orders.visible(order);
        instrument.book.reduce(order, leaves);
        state.openQuantities.recount(order);
        events.amended(order, orders.price(order), oldLeaves, oldVisible, true);
        outcome.openOrder(orders, order, instrument);
    }

    private void replace(final int order, final long ticks, final long leaves, final Outcome outcome) {
        final long oldTicks = orders.price(order);
        final long oldLeaves = orders.leaves(order);
        final long oldVisible = orders.visible(order);
        instrument.book.remove(order);
        orders.reopen(order, ticks, leaves);
        final boolean movesStop = newStopTicks != oldStopTicks;
        if (movesStop) {
            terms.stopTicks(order, newStopTicks);
        }
        events.amended(order, oldTicks, oldLeaves, oldVisible, false, movesStop);
        execution.execute(order, instrument, outcome);
    }

    /**
     * Applies the new price, quantity and stop price to an order that is in the trigger book rather than resting in the
     * order book.
     */
    private void change(final int order, final long ticks, final long leaves, final Outcome outcome) {
        final long oldTicks = orders.price(order);
        final long oldLeaves = orders.leaves(order);
        final TriggerBook triggers = instrument.triggers;
        final long stopTicks = newStopTicks;
        final boolean isOnStandby = terms.waitingPlace(order) == OrderPlace.STANDBY;
        final boolean awaitsTrigger = terms.waitingPlace(order) == OrderPlace.WAITING
                || stopTicks != oldStopTicks && !orders.has(order, OrderFlag.PENDING | OrderFlag.SUSPENDED);
        if (awaitsTrigger || isOnStandby) {
            triggers.remove(order);
        } else {
            triggers.resize(order, leaves);
        }
        terms.stopTicks(order, stopTicks);
        orders.reopen(order, ticks, leaves);
        if (awaitsTrigger) {
            triggers.add(order);
            execution.cascade().electIfReached(order);
        } else if (isOnStandby) {
            triggers.addStandby(order);
            execution.cascade().resume(instrument);
        }
        state.openQuantities.recount(order);
        // Journal readers interpret a loss of priority as the activation of a pending order.
        events.amended(order, oldTicks, oldLeaves, oldLeaves, orders.has(order, OrderFlag.PENDING));
        outcome.openOrder(orders, order, instrument);
    }
}
