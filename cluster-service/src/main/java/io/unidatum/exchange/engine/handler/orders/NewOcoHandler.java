package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.OcoRules;
import io.unidatum.exchange.engine.rules.OrderListRules;
import io.unidatum.exchange.engine.rules.ProtectionPrice;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles NewOco, which places a limit order and a stop order that cancel each other. The limit leg carries the larger
 * of the two holds; the stop leg holds nothing while it is linked.
 */
public final class NewOcoHandler implements CommandHandler {
    private final NewOcoDecoder decoder = new NewOcoDecoder();
    private final ClientOrderId limitId = new ClientOrderId();
    private final ClientOrderId stopId = new ClientOrderId();
    private final ExchangeState state;
    private final RiskRules riskRules;
    private final OrderFactory orders;
    private final OrderAcceptance acceptance;
    private final OrderExecution execution;

    public NewOcoHandler(
            final ExchangeState state,
            final OrderFactory orders,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.riskRules = new RiskRules(state);
        this.orders = orders;
        this.acceptance = acceptance;
        this.execution = execution;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Account account = state.accounts.customer(command.account());
        if (account == null) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final RejectReason reason = OcoRules.check(decoder, instrument, command.now(), state);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (account.isBlocked()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        limitId.read(decoder.buffer(), decoder.offset() + NewOcoDecoder.clientOrderIdEncodingOffset());
        stopId.read(decoder.buffer(), decoder.offset() + NewOcoDecoder.stopClientOrderIdEncodingOffset());

        final EngineOrder limitLeg = create(
                account,
                instrument,
                OrderType.LIMIT,
                decoder.limitPrice(),
                decoder.flags().getRaw() & ~(OrderFlag.REJECT_IF_TRIGGERED | OrderFlag.PERSISTENT),
                command);
        final OrderType stopType = decoder.stopLimitPrice() == 0 ? OrderType.STOP : OrderType.STOP_LIMIT;
        final int stopFlags = decoder.flags().getRaw() & ~OrderFlag.POST_ONLY;
        final EngineOrder stopLeg = create(account, instrument, stopType, decoder.stopLimitPrice(), stopFlags, command);
        stopLeg.stopTicks = instrument.ticks(decoder.stopPrice());
        RejectReason refusal = check(limitLeg, stopLeg, command.now());
        if (refusal == RejectReason.NONE) {
            refusal = acceptance.checkSpending(limitLeg, command);
        }
        if (refusal != RejectReason.NONE) {
            state.orderPool.release(limitLeg);
            state.orderPool.release(stopLeg);
            return refusal;
        }
        account.countOrder(command.now());
        start(limitLeg, stopLeg, command, outcome);
        return RejectReason.NONE;
    }

    private EngineOrder create(
            final Account account,
            final Instrument instrument,
            final OrderType type,
            final long price,
            final int flags,
            final Command command) {
        final EngineOrder order = orders.create(
                account,
                instrument,
                decoder.side() == Side.BUY ? BookSide.BUY : BookSide.SELL,
                type,
                decoder.timeInForce(),
                instrument.ticks(price),
                instrument.lots(decoder.quantity()));
        order.special = true;
        order.flags = flags;
        order.prevention(
                order.has(OrderFlag.PERSISTENT)
                        ? SelfTrades.ofStopLoss(SelfTrades.chosen(decoder.selfTradePreventionRaw()))
                        : SelfTrades.prevention(SelfTrades.chosen(decoder.selfTradePreventionRaw())));
        order.guarded(order.has(OrderFlag.REDUCE_ONLY));
        order.expireTime = OrderDraft.expireTime(decoder.timeInForce(), decoder.expireTime(), command.now());
        return order;
    }

    private RejectReason check(final EngineOrder limitLeg, final EngineOrder stopLeg, final long now) {
        final Account account = limitLeg.account;
        final Instrument instrument = limitLeg.instrument;
        final boolean postOnly = limitLeg.has(OrderFlag.POST_ONLY);
        RejectReason reason = RejectReason.NONE;
        if (instrument.isRestricted) {
            reason = MarketAccess.checkNew(instrument, false, true, postOnly, limitLeg.side(), limitLeg.price());
        }
        if (reason == RejectReason.NONE && !account.isWithinRate(now)) {
            reason = RejectReason.RATE_LIMITED;
        }
        if (reason == RejectReason.NONE && state.enforcesMinimumSize() && isTooSmall(limitLeg, stopLeg)) {
            reason = RejectReason.ORDER_TOO_SMALL;
        }
        if (reason == RejectReason.NONE) {
            reason = checkRoom(account, instrument);
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (postOnly && MarketAccess.wouldTake(instrument, limitLeg.side(), limitLeg.price())) {
            return RejectReason.POST_ONLY_WOULD_TAKE;
        }
        if (stopLeg.wouldTriggerAt(stopLeg.stopTicks)) {
            return RejectReason.WOULD_TRIGGER;
        }
        if (limitLeg.has(OrderFlag.REDUCE_ONLY) && ReduceOnly.allowedLots(state.positions, limitLeg) == 0) {
            return RejectReason.NO_POSITION_TO_REDUCE;
        }
        return checkCover(limitLeg, stopLeg);
    }

    private static boolean isTooSmall(final EngineOrder limitLeg, final EngineOrder stopLeg) {
        return limitLeg.instrument.isTooSmall(limitLeg.price(), limitLeg.quantityLots)
                || !stopLeg.isMarket() && stopLeg.instrument.isTooSmall(stopLeg.price(), stopLeg.quantityLots);
    }

    private RejectReason checkRoom(final Account account, final Instrument instrument) {
        if (state.openOrders.get(account, limitId) != null
                || state.openOrders.get(account, stopId) != null
                || !limitId.isEmpty() && limitId.matches(stopId)) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        return state.capacity.checkOrders(account, instrument, 2);
    }

    private RejectReason checkCover(final EngineOrder limitLeg, final EngineOrder stopLeg) {
        if (stopLeg.isMarket()) {
            final long ticks = ProtectionPrice.ticks(stopLeg.instrument, stopLeg.side(), stopLeg.stopTicks);
            if (ticks == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
            stopLeg.reopen(ticks, stopLeg.leaves());
        }
        if (!OrderListRules.staysFunded(stopLeg, stopLeg.price(), limitLeg.price())) {
            return RejectReason.INVALID_OCO;
        }
        RejectReason reason = riskRules.check(limitLeg, 0);
        if (reason == RejectReason.NONE) {
            reason = riskRules.check(stopLeg, 0);
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final long limitNeed = limitLeg.holdFor(limitLeg.price(), limitLeg.leaves());
        final long stopNeed = stopLeg.holdFor(stopLeg.price(), stopLeg.leaves());
        if (limitNeed == Money.OVERFLOW || stopNeed == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        limitLeg.hold = Math.max(limitNeed, stopNeed);
        stopLeg.hold = 0;
        if (limitLeg.account.available(limitLeg.heldAsset()) < limitLeg.hold) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        final long lots = stopLeg.mayRest ? Money.add(limitLeg.leaves(), stopLeg.leaves()) : limitLeg.leaves();
        return lots != Money.OVERFLOW && limitLeg.instrument.hasRoomFor(limitLeg, lots)
                ? RejectReason.NONE
                : RejectReason.QUANTITY_TOO_LARGE;
    }

    private void start(
            final EngineOrder limitLeg, final EngineOrder stopLeg, final Command command, final Outcome outcome) {
        limitLeg.linked = stopLeg;
        stopLeg.linked = limitLeg;
        acceptance.number(limitLeg, command, limitId);
        acceptance.number(stopLeg, command, stopId);
        acceptance.announce(limitLeg);
        acceptance.announce(stopLeg);
        execution.beginPair(limitLeg, stopLeg, outcome);
    }
}
