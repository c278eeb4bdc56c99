package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.OrderVerdict;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.SpendingView;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.List;

/**
 * Estimates the verdict of a leader that predates TestOrder, for the part of a rolling upgrade in which gateways are
 * newer than nodes. It mirrors encoding version 8 and must not gain rules: every newer leader decides for itself.
 * Remove it once upgrades from such builds are no longer supported. Confined to the read model's thread.
 */
final class LegacyOrderChecks {
    private static final BigInteger PARTS_PER_MILLION = BigInteger.valueOf(1_000_000);

    private final OrderSpec order;
    private final ExchangeView view;
    private final AccountView account;

    /** The accounts whose limits apply. A master's limits cover its whole firm. */
    private final List<AccountView> owners;

    private final InstrumentView instrument;
    private final long bestPrice;
    private final FeeSchedule.Rates fees;
    private final boolean isConditional;
    private final boolean isMarket;
    private final boolean isTrailing;
    private final long trigger;

    private final boolean atOnce;
    private final boolean isByAmount;
    private final long now;
    private final OrderView replaced;

    private long apiKeyId;
    private List<OrderSpec> exits = List.of();

    /**
     * Constructs the checks of one order.
     *
     * @param now the current time, in ns.
     * @param replaced the open order being replaced, or null.
     */
    LegacyOrderChecks(
            final OrderSpec order,
            final ExchangeView view,
            final long accountId,
            final long now,
            final OrderView replaced) {
        this.order = order;
        this.view = view;
        this.account = ReadModel.requireAccount(view, accountId);
        this.owners = account.isSubAccount() ? List.of(account, account.master()) : List.of(account);
        this.instrument = view.instrument(order.instrumentId());
        this.bestPrice = instrument.resting().bestPrice(order.side() == Side.BUY ? Side.SELL : Side.BUY);
        this.fees = view.rates(account, instrument.instrumentId());
        this.isConditional = OrderTypes.isConditional(order.type());
        this.isMarket = !isConditional && !OrderTypes.hasLimitPrice(order.type());
        this.isTrailing = OrderTermRules.Term.TRAILING_DISTANCE.isOf(order.type());
        this.trigger = isTrailing ? trailingTrigger() : order.stopPrice();

        this.atOnce = OrderTermRules.isImmediate(order.timeInForce());
        this.isByAmount = order.quoteAmount() != 0;
        this.now = now;
        this.replaced = replaced;
    }

    /** Sets the API key whose spending limits apply. */
    LegacyOrderChecks sentWith(final long key) {
        apiKeyId = key;
        return this;
    }

    LegacyOrderChecks withExits(final List<OrderSpec> bracket) {
        exits = bracket;
        return this;
    }

    /** Runs all checks and returns the verdict, or throws if the order would be rejected. */
    OrderVerdict verdict() {
        refuse(
                !OrderTermRules.isSupported(order.type(), order.timeInForce(), order.postOnly(), isByAmount),
                RejectReason.UNSUPPORTED);
        checkValues();
        refuse(!account.isActive(), RejectReason.ACCOUNT_BLOCKED);
        checkMarket();
        checkRoom();
        final long worstPrice = worstPrice();
        final long lots = isByAmount ? lotsForAmount(worstPrice) : order.quantity() / instrument.lotSize();
        checkProtection();
        checkFlags(worstPrice);
        checkLimits(worstPrice, lots * instrument.lotSize());
        final BigInteger hold = hold(worstPrice);
        exits.forEach(this::checkExit);
        checkCover(hold);
        checkSpending(hold);
        return new OrderVerdict(
                RejectReason.NONE,
                view.sequence(),
                worstPrice,
                lots * instrument.lotSize(),
                trigger,
                hold.longValue(),
                0);
    }

    private long lotsForAmount(final long worstPrice) {
        final BigInteger budget = BigInteger.valueOf(order.quoteAmount())
                .multiply(PARTS_PER_MILLION)
                .divide(PARTS_PER_MILLION.add(BigInteger.valueOf(fees.taker())));
        final long lots = new PreviewBook(
                        view,
                        instrument,
                        order.side(),
                        account.master().account(),
                        worstPrice,
                        instrument.maxOrderQuantity() / instrument.lotSize())
                .lotsFor(budget, order.prevention());
        refuse(lots == 0, RejectReason.INVALID_QUOTE_AMOUNT);
        return lots;
    }

    /** Returns the initial trigger price of a trailing stop, with the distance rounded down to a tick. */
    private long trailingTrigger() {
        final long last = instrument.lastPrice();
        final long distance = order.trailingOffset() != 0
                ? order.trailingOffset()
                : OrderPreview.share(BigInteger.valueOf(last), order.trailingRate())
                        .longValue();
        final long rounded = distance / instrument.tickSize() * instrument.tickSize();
        return order.side() == Side.BUY ? last + rounded : last - rounded;
    }

    /** Validates the order's own fields, regardless of market status and balances. */
    void checkValues() {
        if (!isByAmount) {
            refuse(order.quantity() <= 0, RejectReason.INVALID_QUANTITY);
            refuse(order.quantity() % instrument.lotSize() != 0, RejectReason.QUANTITY_NOT_ON_LOT);
            refuse(order.quantity() > instrument.maxOrderQuantity(), RejectReason.QUANTITY_TOO_LARGE);
        }
        refuse(order.price() % instrument.tickSize() != 0, RejectReason.PRICE_NOT_ON_TICK);

        final RejectReason reason = OrderTermRules.check(
                order.type(),
                order.timeInForce(),
                order.quantity(),
                order.stopPrice(),
                order.trailingOffset(),
                order.trailingRate(),
                order.displayQuantity(),
                order.expireTime(),
                instrument.tickSize(),
                instrument.lotSize(),
                now);
        refuse(reason != RejectReason.NONE, reason);
        final BigInteger worth = isByAmount
                ? BigInteger.valueOf(order.quoteAmount())
                : PreviewFill.value(isMarket ? bestPrice : order.price(), order.quantity());
        refuse(
                worth.signum() != 0 && worth.compareTo(BigInteger.valueOf(ProtocolLimits.MIN_NOTIONAL)) < 0,
                RejectReason.ORDER_TOO_SMALL);
    }

    private void checkMarket() {
        final InstrumentStatus status = instrument.status();
        refuse(status == InstrumentStatus.HALTED, RejectReason.INSTRUMENT_HALTED);
        refuse(status == InstrumentStatus.CANCEL_ONLY, RejectReason.INSTRUMENT_CANCEL_ONLY);
        refuse(status == InstrumentStatus.AUCTION && !isConditional && atOnce, RejectReason.INSTRUMENT_IN_AUCTION);
        refuse(
                status == InstrumentStatus.POST_ONLY
                        && !isConditional
                        && (atOnce || !order.postOnly() && wouldTake(order.price())),
                RejectReason.INSTRUMENT_POST_ONLY);
    }

    private void checkRoom() {
        final OrderView same =
                order.clientOrderId().isEmpty() ? null : view.order(account.account(), order.clientOrderId());
        refuse(same != null && same != replaced && same.isOpen(), RejectReason.DUPLICATE_CLIENT_ORDER_ID);
        for (final AccountView owner : owners) {
            refuse(
                    (isConditional || !atOnce)
                            && owner.maxOpenOrders() != 0
                            && owner.withSubAccounts()
                                                    .mapToInt(part ->
                                                            part.openOrders().size())
                                                    .sum()
                                            - (replaced == null ? 0 : 1)
                                    >= owner.maxOpenOrders(),
                    RejectReason.TOO_MANY_OPEN_ORDERS);
        }
    }

    private void checkProtection() {
        final ProtectionView protection = account.protections().get(instrument.instrumentId());
        refuse(
                protection != null
                        && protection.isFrozenAt(now)
                        && order.postOnly()
                        && !isConditional
                        && exits.isEmpty(),
                RejectReason.MAKER_PROTECTION);
    }

    /** Returns the limit price, or the protection price of an order that executes at market. */
    private long worstPrice() {
        if (order.price() != 0) {
            return order.price();
        }

        refuse(isMarket && bestPrice == 0, RejectReason.NO_LIQUIDITY);
        refuse(isTrailing && instrument.lastPrice() == 0, RejectReason.NO_LAST_PRICE);
        refuse(isTrailing && trigger < instrument.tickSize(), RejectReason.INVALID_TRAILING_OFFSET);
        final long from = isMarket ? bestPrice : trigger;
        final long band = OrderPreview.share(BigInteger.valueOf(from), instrument.protectionBand())
                        .longValue()
                / instrument.tickSize()
                * instrument.tickSize();
        return order.side() == Side.BUY ? from + band : from - band;
    }

    private void checkFlags(final long worstPrice) {
        refuse(order.postOnly() && !isConditional && wouldTake(worstPrice), RejectReason.POST_ONLY_WOULD_TAKE);
        refuse(
                order.rejectIfTriggered() && OrderPreview.hasReached(order, trigger, instrument.lastPrice()),
                RejectReason.WOULD_TRIGGER);
        refuse(
                order.reduceOnly() && (order.side() == Side.BUY ? position() >= 0 : position() <= 0),
                RejectReason.NO_POSITION_TO_REDUCE);
    }

    private long position() {
        return position(account);
    }

    private long position(final AccountView owner) {
        final var held = owner.position(instrument.instrumentId());
        return held == null ? 0 : held.position().quantity();
    }

    private void checkLimits(final long worstPrice, final long quantity) {

        owners.forEach(owner -> checkSize(owner.limits(instrument.instrumentId()), worstPrice, quantity));
        owners.forEach(owner -> checkPosition(owner, quantity));
    }

    private void checkSize(final LimitsView limits, final long worstPrice, final long quantity) {
        refuse(
                limits.maxOrderQuantity() != 0 && quantity > limits.maxOrderQuantity(),
                RejectReason.ACCOUNT_QUANTITY_LIMIT);
        final BigInteger value =
                isByAmount ? BigInteger.valueOf(order.quoteAmount()) : PreviewFill.value(worstPrice, quantity);
        refuse(
                limits.maxOrderNotional() != 0 && value.compareTo(BigInteger.valueOf(limits.maxOrderNotional())) > 0,
                RejectReason.ACCOUNT_NOTIONAL_LIMIT);
    }

    private void checkPosition(final AccountView owner, final long quantity) {
        // An order that reduces one account's position can still increase the firm's.
        final boolean onlyReduces = order.reduceOnly() && owner.subAccounts().isEmpty();
        final LimitsView limits = owner.limits(instrument.instrumentId());
        refuse(
                limits.maxPosition() != 0
                        && !onlyReduces
                        && owner.withSubAccounts()
                                        .map(this::largestPosition)
                                        .reduce(BigInteger.valueOf(quantity), BigInteger::add)
                                        .compareTo(BigInteger.valueOf(limits.maxPosition()))
                                > 0,
                RejectReason.POSITION_LIMIT);
    }

    /**
     * Returns the position in the order's direction if all open orders on that side filled. An OCO pair counts once.
     */
    private BigInteger largestPosition(final AccountView owner) {
        final BigInteger held = BigInteger.valueOf(order.side() == Side.BUY ? position(owner) : -position(owner));
        return owner.openOrders().stream()
                .filter(open -> open != replaced)
                .filter(open -> open.instrumentId() == instrument.instrumentId() && open.side() == order.side())
                .filter(open -> !open.specialTerms().isSecondLeg(open.orderId()))
                .map(open -> BigInteger.valueOf(open.leaves()))
                .reduce(held, BigInteger::add);
    }

    /** Returns the amount to hold for the order's worst case, including fees. */
    private BigInteger hold(final long worstPrice) {
        if (isByAmount) {
            return BigInteger.valueOf(order.quoteAmount());
        }
        if (order.side() == Side.SELL) {
            return BigInteger.valueOf(order.quantity());
        }
        final BigInteger value = PreviewFill.value(worstPrice, order.quantity());
        final BigInteger hold = value.add(OrderPreview.fee(value, Math.max(fees.maker(), fees.taker())));
        refuse(hold.bitLength() >= Long.SIZE, RejectReason.NOTIONAL_OVERFLOW);
        return hold;
    }

    private void checkCover(final BigInteger hold) {
        final BalanceView balance = account.balance(heldAsset());
        final BigInteger available = balance == null
                ? BigInteger.ZERO
                : BigInteger.valueOf(balance.available()).add(freed());
        refuse(hold.compareTo(available) > 0, RejectReason.INSUFFICIENT_BALANCE);
    }

    private void checkExit(final OrderSpec exit) {
        final long stopPrice = exit.stopPrice();
        refuse(exit.price() % instrument.tickSize() != 0, RejectReason.PRICE_NOT_ON_TICK);
        refuse(stopPrice % instrument.tickSize() != 0, RejectReason.INVALID_STOP_PRICE);
        final long opened = isMarket ? bestPrice : isConditional ? trigger : order.price();
        final long level = stopPrice == 0 ? exit.price() : stopPrice;
        final boolean stopsLoss = OrderTypes.stopsLoss(exit.type());
        final int rise = order.side() == Side.BUY == stopsLoss ? -1 : 1;
        refuse(Long.compare(level, opened) != rise, RejectReason.INVALID_EXIT);
        refuse(
                !stopsLoss && order.price() != 0 && Long.compare(level, order.price()) != rise,
                RejectReason.INVALID_EXIT);
    }

    /** Checks the key's spending limit. A replaced order frees capacity only if it was charged to the same key. */
    private void checkSpending(final BigInteger hold) {
        final long freed = replaced == null || replaced.chargedKey() != apiKeyId ? 0 : freed().longValue();
        final List<SpendingView> limits = view.spendingLimits(apiKeyId);
        final long remaining = limits.stream()
                .filter(limit -> limit.assetId() == heldAsset())
                .mapToLong(limit -> limit.releasing(freed).remainingAt(now))
                .sum();
        refuse(!limits.isEmpty() && hold.longValue() > remaining, RejectReason.SPENDING_LIMIT);
    }

    /** Returns the hold in the same asset that cancelling the replaced order or its pair would release. */
    private BigInteger freed() {
        if (replaced == null || replaced.side() != order.side() || replaced.isPending()) {
            return BigInteger.ZERO;
        }
        final OrderView otherLeg = view.order(replaced.specialTerms().linkedOrderId());
        return otherLeg != null && otherLeg.isOpen() ? need(replaced).max(need(otherLeg)) : need(replaced);
    }

    private BigInteger need(final OrderView open) {
        if (open.side() == Side.SELL) {
            return BigInteger.valueOf(open.leaves());
        }
        final BigInteger value = PreviewFill.value(open.price(), open.leaves());
        return value.add(OrderPreview.fee(value, Math.max(fees.maker(), fees.taker())));
    }

    private int heldAsset() {
        return order.side() == Side.BUY ? instrument.quoteAsset() : instrument.baseAsset();
    }

    /**
     * Whether the order would cross the book. False if it replaces an opposite order, which may itself be the best
     * price.
     */
    private boolean wouldTake(final long price) {
        return instrument.status() != InstrumentStatus.AUCTION
                && (replaced == null || replaced.side() == order.side())
                && bestPrice != 0
                && (order.side() == Side.BUY ? bestPrice <= price : bestPrice >= price);
    }

    private static void refuse(final boolean condition, final RejectReason reason) {
        if (condition) {
            throw RejectTable.of(reason).exception();
        }
    }
}
