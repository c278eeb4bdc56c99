package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.NewOcoDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;
import java.math.BigInteger;
import java.util.List;

/** The validation rules shared by the order commands. */
final class ModelOrderRules {
    static final int MAX_OPEN_ORDERS = 100_000;
    private static final int MAX_TRAILING_STOPS = 4096;
    private static final int MAX_TRAILING_STOPS_PER_ACCOUNT = 64;

    private final ModelState state;
    private final ModelExchange exchange;

    ModelOrderRules(final ModelExchange exchange) {
        this.exchange = exchange;
        state = exchange.state;
    }

    ModelAccount customer(final long id) {
        Rejected.when(id < 1000, RejectReason.RESERVED_ACCOUNT);
        return account(id);
    }

    ModelAccount account(final long id) {
        final ModelAccount account = state.accounts.get(id);
        Rejected.when(account == null, RejectReason.UNKNOWN_ACCOUNT);
        return account;
    }

    ModelInstrument instrument(final long id) {
        final ModelInstrument instrument = state.instruments.get(id);
        Rejected.when(instrument == null, RejectReason.UNKNOWN_INSTRUMENT);
        return instrument;
    }

    void checkKinds(
            final Side side,
            final OrderType type,
            final TimeInForce timeInForce,
            final SelfTradePrevention prevention,
            final int flags) {
        final boolean unknown = side == Side.NULL_VAL
                || side == Side.SBE_UNKNOWN
                || type == OrderType.NULL_VAL
                || type == OrderType.SBE_UNKNOWN
                || timeInForce == TimeInForce.NULL_VAL
                || timeInForce == TimeInForce.SBE_UNKNOWN
                || prevention == SelfTradePrevention.SBE_UNKNOWN
                || (flags & ~knownFlags()) != 0;
        Rejected.when(unknown, RejectReason.UNKNOWN_ENUM_VALUE);
    }

    private int knownFlags() {
        return state.encodingVersion >= 14 ? 0b1000_0110_1011 : 0b110_1011;
    }

    /** Whether an iceberg needs at most 100 slices. */
    static boolean hasFewParts(final long display, final long quantity) {
        return BigInteger.valueOf(display).multiply(BigInteger.valueOf(100)).compareTo(BigInteger.valueOf(quantity))
                >= 0;
    }

    static void checkQuantity(final ModelInstrument instrument, final long quantity) {
        checkQuantity(instrument, quantity, instrument.maxQuantity);
    }

    static void checkQuantity(final ModelInstrument instrument, final long quantity, final long largest) {
        Rejected.when(quantity <= 0, RejectReason.INVALID_QUANTITY);
        Rejected.when(quantity % instrument.lot != 0, RejectReason.QUANTITY_NOT_ON_LOT);
        Rejected.when(quantity > largest, RejectReason.QUANTITY_TOO_LARGE);
    }

    static void checkPrice(final ModelInstrument instrument, final long price) {
        Rejected.when(price <= 0, RejectReason.INVALID_PRICE);
        Rejected.when(price % instrument.tick != 0, RejectReason.PRICE_NOT_ON_TICK);
    }

    static void checkStop(final ModelInstrument instrument, final long stop) {
        Rejected.when(stop <= 0 || stop % instrument.tick != 0, RejectReason.INVALID_STOP_PRICE);
    }

    /** Checks the minimum notional at a price. A price of 0 means unknown, and passes. */
    void checkWorth(final ModelOrder order, final long price) {
        checkWorth(order, price, order.instrument.minNotional);
    }

    void checkWorth(final ModelOrder order, final long price, final long minNotional) {
        final BigInteger worth =
                order.quoteAmount.signum() != 0 ? order.quoteAmount : Exact.notional(price, order.quantity);
        Rejected.when(worth.signum() != 0 && worth.compareTo(Exact.of(minNotional)) < 0, RejectReason.ORDER_TOO_SMALL);
    }

    void checkExpiry(final TimeInForce timeInForce, final long expireTime) {
        final boolean right = timeInForce == TimeInForce.GTD ? expireTime > state.time : expireTime == 0;
        Rejected.when(!right, RejectReason.INVALID_EXPIRE_TIME);
    }

    long expiry(final TimeInForce timeInForce, final long expireTime) {
        return timeInForce == TimeInForce.DAY ? (state.time / ModelState.DAY + 1) * ModelState.DAY : expireTime;
    }

    /** Checks that the account's and the instrument's status allow this new order. */
    void checkAccess(final ModelOrder order, final int orders) {
        final ModelInstrument instrument = order.instrument;
        final boolean endsAtOnce = !order.isWaitingType()
                && (order.type == OrderType.MARKET || ModelOrder.endsByItself(order.timeInForce));
        Rejected.when(order.account.isBlocked(), RejectReason.ACCOUNT_BLOCKED);
        ModelPurges.checkNotPurging(instrument);
        Rejected.when(instrument.status == InstrumentStatus.HALTED, RejectReason.INSTRUMENT_HALTED);
        Rejected.when(instrument.status == InstrumentStatus.CANCEL_ONLY, RejectReason.INSTRUMENT_CANCEL_ONLY);
        Rejected.when(
                instrument.status == InstrumentStatus.POST_ONLY && (endsAtOnce || mayNotTake(order)),
                RejectReason.INSTRUMENT_POST_ONLY);
        Rejected.when(instrument.status == InstrumentStatus.AUCTION && endsAtOnce, RejectReason.INSTRUMENT_IN_AUCTION);
        Rejected.when(!order.account.isWithinRate(state.time, orders), RejectReason.RATE_LIMITED);
    }

    private boolean mayNotTake(final ModelOrder order) {
        return order.type == OrderType.LIMIT && !order.postOnly && exchange.matching.wouldTake(order);
    }

    void checkTrigger(final ModelOrder order) {
        Rejected.when(order.rejectIfTriggered && order.isReached(), RejectReason.WOULD_TRIGGER);
    }

    void checkPostOnly(final ModelOrder order) {
        final boolean waits = order.isWaitingType() && !order.rests() || order.isPending();
        final boolean matches = order.instrument.status != InstrumentStatus.AUCTION && !waits;
        Rejected.when(
                order.postOnly && matches && exchange.matching.wouldTake(order), RejectReason.POST_ONLY_WOULD_TAKE);
    }

    void checkRoomForOrders(final ModelAccount account, final ModelInstrument instrument, final int more) {
        for (final ModelAccount owner : List.of(account, account.master)) {
            final long limit = owner.maxOpenOrders == 0 ? MAX_OPEN_ORDERS : owner.maxOpenOrders;
            final long open = state.orders.stream()
                    .filter(o -> o.account == owner || o.account.master == owner)
                    .count();
            Rejected.when(open + more > limit, RejectReason.TOO_MANY_OPEN_ORDERS);
        }
        if (more > 0) {
            exchange.capacity.check(Resource.ORDERS, account, more);
            exchange.capacity.checkFill(account, instrument);
        }
    }

    void checkRoomForTrailing(final ModelAccount account, final ModelInstrument instrument) {
        final List<ModelOrder> trailing = state.orders.stream()
                .filter(o -> o.instrument == instrument && o.type == OrderType.TRAILING_STOP)
                .filter(o -> o.place == OrderPlace.WAITING)
                .toList();
        final long own = trailing.stream()
                .filter(o -> o.account.master == account.master)
                .count();
        Rejected.when(
                trailing.size() >= MAX_TRAILING_STOPS || own >= MAX_TRAILING_STOPS_PER_ACCOUNT,
                RejectReason.TOO_MANY_TRAILING_STOPS);
    }

    /** Checks the account's risk limits for a new or tentatively amended order. */
    void checkLimits(final ModelOrder order) {
        checkOrderLimits(order);
        if (!order.reduceOnly) {
            checkPosition(order, Exact.of(order.leaves), List.of(order));
        } else if (!exchange.firms.subAccounts(order.account.master).isEmpty()) {
            checkPosition(order.account.master, order, Exact.of(order.leaves), List.of(order));
        }
    }

    void checkOrderLimits(final ModelOrder order) {
        checkOrderLimits(order, order.account.limitsIn(order.instrument));
        checkOrderLimits(order, order.account.master.limitsIn(order.instrument));
    }

    private static void checkOrderLimits(final ModelOrder order, final ModelLimits limits) {
        Rejected.when(
                limits.quantity() != 0 && order.quantity > limits.quantity(), RejectReason.ACCOUNT_QUANTITY_LIMIT);
        final BigInteger notional =
                order.quoteAmount.signum() != 0 ? order.quoteAmount : Exact.notional(order.price, order.quantity);
        Rejected.when(
                limits.notional() != 0 && notional.compareTo(Exact.of(limits.notional())) > 0,
                RejectReason.ACCOUNT_NOTIONAL_LIMIT);
    }

    /**
     * Checks the position limits, assuming that all open orders on the order's side fill. The quantity {@code instead}
     * is counted in place of the orders in {@code of}.
     */
    void checkPosition(final ModelOrder order, final BigInteger instead, final List<ModelOrder> of) {
        checkPosition(order.account, order, instead, of);
        checkPosition(order.account.master, order, instead, of);
    }

    /**
     * Checks one account's position limit, which applies to the combined position of the account and its sub-accounts.
     */
    private void checkPosition(
            final ModelAccount owner, final ModelOrder order, final BigInteger instead, final List<ModelOrder> of) {
        final long limit = owner.limitsIn(order.instrument).position();
        final List<ModelAccount> bound = state.accounts.values().stream()
                .filter(a -> a == owner || a.master == owner)
                .toList();
        final BigInteger position =
                bound.stream().map(a -> a.position(order.instrument).quantity).reduce(BigInteger.ZERO, BigInteger::add);
        BigInteger open = instead;
        for (final ModelOrder other : state.orders) {
            final boolean stopLeg = other.isSecondLeg();
            if (bound.contains(other.account)
                    && other.instrument == order.instrument
                    && other.side == order.side
                    && !of.contains(other)
                    && !stopLeg) {
                open = open.add(Exact.of(other.leaves));
            }
        }
        final BigInteger worst = order.isBuy() ? position.add(open) : open.subtract(position);
        Rejected.when(limit != 0 && worst.compareTo(Exact.of(limit)) > 0, RejectReason.POSITION_LIMIT);
    }

    /** Checks that the available balance covers an increase of the hold from {@code before} to {@code need}. */
    void checkFunds(final ModelOrder order, final BigInteger need, final BigInteger before) {
        final BigInteger available = state.available(order.account, order.heldAsset());
        Rejected.when(need.subtract(before).compareTo(available) > 0, RejectReason.INSUFFICIENT_BALANCE);
    }

    /** Rejects a command that would place orders for a connection that is not open. */
    void checkConnection(final ModelCommand command) {
        final boolean places =
                switch (command.templateId) {
                    case NewOrderDecoder.TEMPLATE_ID,
                            NewOcoDecoder.TEMPLATE_ID,
                            NewOrderListDecoder.TEMPLATE_ID,
                            ReplaceOrderDecoder.TEMPLATE_ID -> true;
                    case MassQuoteDecoder.TEMPLATE_ID ->
                        command.read(new MassQuoteDecoder()).quotes().count() > 0;
                    default -> false;
                };
        final ModelAccount account = state.accounts.get(command.account);
        Rejected.when(
                places
                        && command.connectionId != 0
                        && account != null
                        && !account.connections.containsKey(command.connectionId),
                RejectReason.UNKNOWN_CONNECTION);
    }
}
