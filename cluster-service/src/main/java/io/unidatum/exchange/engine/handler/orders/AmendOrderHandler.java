package io.unidatum.exchange.engine.handler.orders;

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
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.KeySpendingLimit;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.TriggerBook;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.order.AmendOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles AmendOrder. A quantity reduction at the same price keeps time priority; any other change removes the order
 * from the book and executes it again. A conditional order keeps waiting unless its new trigger has been reached. An
 * exit that is tied to other orders can change its prices, but not its quantity.
 */
public final class AmendOrderHandler implements CommandHandler {
    private final AmendOrderDecoder decoder = new AmendOrderDecoder();
    private final ClientOrderId clientOrderId = new ClientOrderId();
    private final ExchangeState state;
    private final CurrentRates rates;
    private final RiskRules riskRules;
    private final OrderEvents events;
    private final OrderExecution execution;

    /** The current command's values; 0 leaves one unchanged. */
    private long newPrice;

    private long newQuantity;
    private long newStopPrice;

    public AmendOrderHandler(final ExchangeState state, final OrderEvents events, final OrderExecution execution) {
        this.state = state;
        this.rates = new CurrentRates(state);
        this.riskRules = new RiskRules(state);
        this.events = events;
        this.execution = execution;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(
                command.buffer(),
                command.blockOffset(),
                command.blockLength(),
                command.version(AmendOrderDecoder.BLOCK_LENGTH));
        newPrice = decoder.newPrice();
        newQuantity = decoder.newQuantity();
        newStopPrice = decoder.newStopPrice() == AmendOrderDecoder.newStopPriceNullValue() ? 0 : decoder.newStopPrice();
        final Account account = state.accounts.get(command.account());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final int idOffset = decoder.offset() + AmendOrderDecoder.clientOrderIdEncodingOffset();
        final EngineOrder order = decoder.orderId() != 0
                ? state.openOrders.get(account, decoder.orderId())
                : state.openOrders.get(account, clientOrderId.read(command.bytes(), idOffset));
        if (order == null || awaitsExecution(order) && !execution.stopLosses().isStopLoss(order)) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (order.isTied() && !isMove(order) || newStopPrice != 0 && !state.hasAdvancedOrders()) {
            return RejectReason.UNSUPPORTED;
        }
        if (state.retention.isOrderEntrySuspended() && !isReductionInPlace(order)) {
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

    /** Whether an order has been triggered, and waits for its turn or for the end of an auction. */
    private static boolean awaitsExecution(final EngineOrder order) {
        return order.waitingPlace == OrderPlace.TRIGGERED || order.isResting() && !order.mayRest;
    }

    private boolean isMove(final EngineOrder order) {
        return state.allowsMovingTiedOrders()
                && OrderListRules.mayMove(order)
                && (newQuantity == 0 || newQuantity == order.quantity());
    }

    private RejectReason checkValues(final EngineOrder order) {
        final Instrument instrument = order.instrument;
        if (newPrice != 0) {
            final RejectReason reason =
                    order.isMarket() ? RejectReason.INVALID_PRICE : OrderRules.checkPrice(instrument, newPrice);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        if (newQuantity != 0) {
            final RejectReason reason = OrderRules.checkQuantity(instrument, newQuantity);
            if (reason != RejectReason.NONE) {
                return reason;
            }
            if (order.display() != 0 && !OrderTermRules.isDisplayEnough(order.display(), newLots(order))) {
                return RejectReason.INVALID_DISPLAY_QUANTITY;
            }
        }

        final boolean mayHaveStopPrice = (order.waitingPlace != null || order.isMarket())
                && OrderTypes.hasStopPrice(order.type())
                && newStopPrice > 0
                && !wouldUndoTrigger(order);
        return newStopPrice == 0 || mayHaveStopPrice && instrument.tick.divides(newStopPrice)
                ? RejectReason.NONE
                : RejectReason.INVALID_STOP_PRICE;
    }

    /**
     * Returns whether the amendment gives an already triggered order a stop price that the last price has not reached.
     * This is not allowed, because triggering is irreversible: a new stop price then only moves the order's protection
     * price.
     */
    private boolean wouldUndoTrigger(final EngineOrder order) {
        final long lastPrice = order.instrument.lastPrice;
        return (order.has(OrderFlag.SUSPENDED) || order.isResting())
                && newStopTicks(order) != order.stopTicks
                && (order.isBuy() ? newStopPrice > lastPrice : newStopPrice < lastPrice);
    }

    private RejectReason checkChange(final EngineOrder order) {
        final long newLots = newLots(order);
        if (newLots <= order.quantityLots - order.leaves()) {
            return RejectReason.QUANTITY_BELOW_FILLED;
        }
        final boolean samePrices =
                (newPrice == 0 || newPrice == order.protocolPrice()) && newStopTicks(order) == order.stopTicks;
        return newLots == order.quantityLots && samePrices ? RejectReason.NOTHING_TO_AMEND : RejectReason.NONE;
    }

    private RejectReason checkAccess(final EngineOrder order, final long now) {
        if (order.account.isBlocked()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (order.instrument.isRestricted) {
            final RejectReason reason = MarketAccess.checkAmend(
                    order,
                    order.has(OrderFlag.POST_ONLY),
                    order.waitingPlace != null,
                    isReductionInPlace(order),
                    newTicks(order));
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        return order.account.isWithinRate(now) ? RejectReason.NONE : RejectReason.RATE_LIMITED;
    }

    private boolean isReductionInPlace(final EngineOrder order) {
        return order.isResting()
                && newTicks(order) == order.price()
                && (!order.isMarket() || newStopTicks(order) == order.stopTicks)
                && newLots(order) < order.quantityLots;
    }

    private RejectReason amend(final EngineOrder order, final Command command, final Outcome outcome) {
        final Account account = order.account;
        final long oldLeaves = order.leaves();
        final long leaves = newLots(order) - (order.quantityLots - oldLeaves);
        final long ticks = newTicks(order);
        if (ticks == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (state.enforcesMinimumSize()
                && !order.isMarket()
                && !order.isTied()
                && order.instrument.isTooSmall(ticks, newLots(order))) {
            return RejectReason.ORDER_TOO_SMALL;
        }
        if (newStopTicks(order) != order.stopTicks
                && !order.has(OrderFlag.PENDING | OrderFlag.SUSPENDED)
                && !order.isResting()
                && order.wouldTriggerAt(newStopTicks(order))) {
            return RejectReason.WOULD_TRIGGER;
        }
        final boolean inPlace = isReductionInPlace(order);
        if (order.has(OrderFlag.POST_ONLY)
                && order.isResting()
                && !inPlace
                && MarketAccess.wouldTake(order.instrument, order.side(), ticks)) {
            return RejectReason.POST_ONLY_WOULD_TAKE;
        }
        final RejectReason reason = checkLimits(order, ticks, leaves);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final EngineOrder holder = order.holder();
        final long hold = order.isTied() ? order.tiedHoldAt(ticks) : rates.holdFor(order, ticks, leaves);
        if (hold == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (hold - holder.hold > account.available(order.heldAsset())) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        if (leaves > oldLeaves
                && (order.mayRest || order.isResting())
                && !order.instrument.hasRoomFor(order, leaves - oldLeaves)) {
            return RejectReason.QUANTITY_TOO_LARGE;
        }

        // Unless the order is only reduced, charge all of it to the amending key. Otherwise a key could bypass its
        // limit by amending orders placed with other keys.
        final boolean keepsLimit = inPlace || isExempt(order, command);
        final KeySpendingLimit spendingLimit =
                keepsLimit ? order.spendingLimit : state.spendingLimits.of(account, command.actor(), order.heldAsset());
        // Do not move an exit to another key's spending limit while its entry is open. The exit's hold can still grow
        // as the entry fills, and that growth cannot be rejected if it exceeds the limit.
        final boolean isUnbounded =
                spendingLimit != null && spendingLimit != order.spendingLimit && order.openEntry() != null;
        if (isUnbounded
                || !KeySpendingLimit.covers(
                        spendingLimit,
                        spendingLimit == order.spendingLimit ? hold - holder.hold : hold,
                        command.now())) {
            return RejectReason.SPENDING_LIMIT;
        }
        account.hold(order.heldAsset(), hold - holder.hold);
        account.countOrder(command.now());
        holder.hold(hold);
        order.chargeTo(spendingLimit);
        if (order.linked != null) {
            order.linked.chargeTo(spendingLimit);
        }
        if (!inPlace
                && state.movesOrdersToLatestConnection()
                && state.connections.get(account, command.connectionId()) != null) {
            takeOver(order, command.connectionId());
            if (order.linked != null) {
                takeOver(order.linked, command.connectionId());
            }
        }
        if (order.list != null && leaves > oldLeaves) {
            order.list.exemptKey = 0;
        }
        rates.beforeResize(order, leaves);
        order.quantityLots += leaves - oldLeaves;
        if (order.waitingPlace != null) {
            change(order, ticks, leaves, outcome);
        } else if (inPlace) {
            reduce(order, leaves, outcome);
        } else {
            replace(order, ticks, leaves, outcome);
        }
        return RejectReason.NONE;
    }

    /**
     * Moves an order to the connection that has amended it. An order with a trigger, or of a list or pair, stays
     * without one if it had none: moving a stop-loss must not make it end with a session.
     */
    private void takeOver(final EngineOrder order, final long connectionId) {
        if (order.connectionId != 0 || order.isLimit() && order.linked == null && order.list == null) {
            state.connections.assign(order, connectionId);
        }
    }

    private RejectReason checkLimits(final EngineOrder order, final long ticks, final long leaves) {
        if (!order.isTied()) {
            return leaves > order.leaves() || ticks > order.price()
                    ? riskRules.checkAmended(order, ticks, newLots(order), leaves)
                    : RejectReason.NONE;
        }
        final RejectReason reason = OrderListRules.checkMove(order, ticks, newStopTicks(order));
        if (reason != RejectReason.NONE || ticks <= order.price()) {
            return reason;
        }
        // Check an exit order at the quantity that it would reach if its entry order filled completely.
        final EngineOrder entry = order.has(OrderFlag.PENDING) ? null : order.openEntry();
        final long lots = order.quantityLots + (entry == null ? 0 : entry.leaves());
        return riskRules.checkOrder(order.account, order.instrument, lots, order.instrument.notional(ticks, lots));
    }

    /**
     * Returns whether the amendment is exempt from spending limits. It is exempt if the order is an exit funded by an
     * entry that the same API key placed, and the amendment does not enlarge it.
     */
    private boolean isExempt(final EngineOrder order, final Command command) {
        return order.list != null
                && order.list.exemptKey != 0
                && order.list.exemptKey == command.actor()
                && newLots(order) <= order.quantityLots;
    }

    private void reduce(final EngineOrder order, final long leaves, final Outcome outcome) {
        final long oldLeaves = order.leaves();
        final long oldVisible = order.visible();
        order.instrument.book.reduce(order, leaves);
        state.openQuantities.recount(order);
        events.amended(order, order.price(), oldLeaves, oldVisible, true);
        outcome.order(order, order.openStatus());
    }

    private void replace(final EngineOrder order, final long ticks, final long leaves, final Outcome outcome) {
        final long oldTicks = order.price();
        final long oldLeaves = order.leaves();
        final long oldVisible = order.visible();
        order.instrument.book.remove(order);
        order.reopen(ticks, leaves);
        final boolean movesStop = newStopTicks(order) != order.stopTicks;
        order.stopTicks = newStopTicks(order);
        events.amended(order, oldTicks, oldLeaves, oldVisible, false, movesStop);
        execution.execute(order, outcome);
    }

    /**
     * Applies the new price, quantity and stop price to an order that is in the trigger book rather than resting in the
     * order book.
     */
    private void change(final EngineOrder order, final long ticks, final long leaves, final Outcome outcome) {
        final long oldTicks = order.price();
        final long oldLeaves = order.leaves();
        final TriggerBook triggers = order.instrument.triggers;
        final long stopTicks = newStopTicks(order);
        final boolean isOnStandby = order.waitingPlace == OrderPlace.STANDBY;
        final boolean awaitsTrigger = order.waitingPlace == OrderPlace.WAITING
                || stopTicks != order.stopTicks && !order.has(OrderFlag.PENDING | OrderFlag.SUSPENDED);
        if (awaitsTrigger || isOnStandby) {
            triggers.remove(order);
        } else {
            triggers.resize(order, leaves);
        }
        order.stopTicks = stopTicks;
        order.reopen(ticks, leaves);
        if (awaitsTrigger) {
            triggers.add(order);
            execution.cascade().electIfReached(order);
        } else if (isOnStandby) {
            triggers.addStandby(order);
            execution.cascade().resume(order.instrument);
        }
        state.openQuantities.recount(order);
        // Journal readers interpret a loss of priority as the activation of a pending order.
        events.amended(order, oldTicks, oldLeaves, oldLeaves, order.has(OrderFlag.PENDING));
        outcome.order(order, order.openStatus());
    }

    /** Returns the new price in ticks, or OVERFLOW. A market order's price is derived from its trigger. */
    private long newTicks(final EngineOrder order) {
        if (newPrice != 0) {
            return order.instrument.ticks(newPrice);
        }
        final long stopTicks = newStopTicks(order);
        return order.isMarket() && stopTicks != order.stopTicks
                ? ProtectionPrice.ticks(order.instrument, order.side(), stopTicks)
                : order.price();
    }

    private long newLots(final EngineOrder order) {
        return newQuantity == 0 ? order.quantityLots : order.instrument.lots(newQuantity);
    }

    private long newStopTicks(final EngineOrder order) {

        return newStopPrice == 0 ? order.stopTicks : order.instrument.ticks(newStopPrice);
    }
}
