package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.ClientOrderId;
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
import io.unidatum.exchange.engine.rules.SideCapacity;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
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
    private final SideCapacity sideCapacity;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final OrderFunds funds;
    private final AccountRegistry accounts;
    private final RiskRules riskRules;
    private final OrderFactory factory;
    private final OrderAcceptance acceptance;
    private final OrderExecution execution;
    private final OrderListRules listRules;

    public NewOcoHandler(
            final ExchangeState state,
            final OrderFactory factory,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.sideCapacity = new SideCapacity(state);
        this.orders = state.orders;
        this.terms = state.terms;
        this.funds = state.funds;
        this.accounts = state.accounts;
        this.riskRules = new RiskRules(state);
        this.factory = factory;
        this.acceptance = acceptance;
        this.execution = execution;
        this.listRules = new OrderListRules(state);
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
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
        if (accounts.isBlocked(account)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        limitId.read(decoder.buffer(), decoder.offset() + NewOcoDecoder.clientOrderIdEncodingOffset())
                .hashFor(state.hashing, command.account());
        stopId.read(decoder.buffer(), decoder.offset() + NewOcoDecoder.stopClientOrderIdEncodingOffset())
                .hashFor(state.hashing, command.account());

        final int limitLeg = create(
                account,
                instrument,
                OrderType.LIMIT,
                decoder.limitPrice(),
                decoder.flags().getRaw() & ~(OrderFlag.REJECT_IF_TRIGGERED | OrderFlag.SHRINKING),
                command);
        final OrderType stopType = decoder.stopLimitPrice() == 0 ? OrderType.STOP : OrderType.STOP_LIMIT;
        final int stopFlags = decoder.flags().getRaw() & ~OrderFlag.POST_ONLY;
        final int stopLeg = create(account, instrument, stopType, decoder.stopLimitPrice(), stopFlags, command);
        terms.stopTicks(stopLeg, instrument.ticks(decoder.stopPrice()));
        RejectReason refusal = check(limitLeg, stopLeg, command.now());
        if (refusal == RejectReason.NONE) {
            refusal = acceptance.checkSpending(limitLeg, command);
        }
        if (refusal != RejectReason.NONE) {
            orders.release(limitLeg);
            orders.release(stopLeg);
            return refusal;
        }
        accounts.countOrder(account, command.now());
        start(limitLeg, stopLeg, command, outcome);
        return RejectReason.NONE;
    }

    private int create(
            final int account,
            final Instrument instrument,
            final OrderType type,
            final long price,
            final int flags,
            final Command command) {
        final int order = factory.create(
                account,
                instrument,
                (decoder.side() == Side.BUY ? BookSide.BUY : BookSide.SELL).ordinal(),
                OrderKind.of(type, decoder.timeInForce()),
                instrument.ticks(price),
                instrument.lots(decoder.quantity()));
        orders.makeSpecial(order, flags, SelfTrades.ofCommand(decoder.selfTradePreventionRaw(), type, flags, state));
        terms.expireTime(order, OrderDraft.expireTime(decoder.timeInForce(), decoder.expireTime(), command.now()));
        return order;
    }

    private RejectReason check(final int limitLeg, final int stopLeg, final long now) {
        final int account = orders.account(limitLeg);
        final Instrument instrument = orders.instrument(limitLeg);
        final boolean postOnly = orders.has(limitLeg, OrderFlag.POST_ONLY);
        RejectReason reason = RejectReason.NONE;
        if (instrument.isRestricted()) {
            reason = MarketAccess.checkNew(
                    instrument, false, true, postOnly, orders.side(limitLeg), orders.price(limitLeg));
        }
        if (reason == RejectReason.NONE && !accounts.isWithinRate(account, now)) {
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
        if (postOnly && MarketAccess.wouldTake(instrument, orders.side(limitLeg), orders.price(limitLeg))) {
            return RejectReason.POST_ONLY_WOULD_TAKE;
        }
        if (terms.wouldTriggerAt(stopLeg, terms.stopTicks(stopLeg))) {
            return RejectReason.WOULD_TRIGGER;
        }
        if (orders.has(limitLeg, OrderFlag.REDUCE_ONLY) && ReduceOnly.allowedLots(state, limitLeg) == 0) {
            return RejectReason.NO_POSITION_TO_REDUCE;
        }
        return checkCover(limitLeg, stopLeg);
    }

    private boolean isTooSmall(final int limitLeg, final int stopLeg) {
        return orders.instrument(limitLeg).isTooSmall(orders.price(limitLeg), orders.quantityLots(limitLeg))
                || !orders.isMarket(stopLeg)
                        && orders.instrument(stopLeg).isTooSmall(orders.price(stopLeg), orders.quantityLots(stopLeg));
    }

    private RejectReason checkRoom(final int account, final Instrument instrument) {
        if (state.openOrders.get(account, limitId) != NO_ORDER
                || state.openOrders.get(account, stopId) != NO_ORDER
                || !limitId.isEmpty() && limitId.matches(stopId)) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        return state.capacity.checkOrders(account, instrument, 2);
    }

    private RejectReason checkCover(final int limitLeg, final int stopLeg) {
        if (orders.isMarket(stopLeg)) {
            final long ticks =
                    ProtectionPrice.ticks(orders.instrument(stopLeg), orders.side(stopLeg), terms.stopTicks(stopLeg));
            if (ticks == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
            orders.reopen(stopLeg, ticks, orders.leaves(stopLeg));
        }
        if (!listRules.staysFunded(stopLeg, orders.price(stopLeg), orders.price(limitLeg))) {
            return RejectReason.INVALID_OCO;
        }
        RejectReason reason = riskRules.check(limitLeg, 0);
        if (reason == RejectReason.NONE) {
            reason = riskRules.check(stopLeg, 0);
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final long limitNeed = funds.holdFor(limitLeg, orders.price(limitLeg), orders.leaves(limitLeg));
        final long stopNeed = funds.holdFor(stopLeg, orders.price(stopLeg), orders.leaves(stopLeg));
        if (limitNeed == Money.OVERFLOW || stopNeed == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        orders.hold(limitLeg, Math.max(limitNeed, stopNeed));
        orders.hold(stopLeg, 0);
        if (accounts.available(orders.account(limitLeg), orders.heldAsset(limitLeg)) < orders.hold(limitLeg)) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        final long lots = orders.mayRest(stopLeg)
                ? Money.add(orders.leaves(limitLeg), orders.leaves(stopLeg))
                : orders.leaves(limitLeg);
        final boolean isCheap =
                sideCapacity.isCheapBid(limitLeg) || orders.mayRest(stopLeg) && sideCapacity.isCheapBid(stopLeg);
        return lots == Money.OVERFLOW ? sideCapacity.refusal() : sideCapacity.check(limitLeg, lots, isCheap);
    }

    private void start(final int limitLeg, final int stopLeg, final Command command, final Outcome outcome) {
        terms.link(limitLeg, stopLeg);
        acceptance.number(limitLeg, command, limitId);
        acceptance.number(stopLeg, command, stopId);
        acceptance.announce(limitLeg, orders.instrument(limitLeg));
        acceptance.announce(stopLeg, orders.instrument(stopLeg));
        execution.beginPair(limitLeg, stopLeg, outcome);
    }
}
