package io.unidatum.exchange.gateway.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.BalanceView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.client.view.InstrumentView;
import io.unidatum.exchange.client.view.LimitsView;
import io.unidatum.exchange.client.view.OrderView;
import io.unidatum.exchange.client.view.ProtectionView;
import io.unidatum.exchange.client.view.SpendingView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.view.ReadModel;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.OrderTerms;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SpecialTerms;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.math.BigInteger;
import java.util.List;

/**
 * Says what would become of an order, by what this gateway knows of the account and the book, and changes nothing. What
 * the cluster would refuse fails with the same error. On the read model's thread.
 */
final class OrderPreview {
    private static final BigInteger PARTS_PER_MILLION = BigInteger.valueOf(1_000_000);

    private final NewOrderRequest order;
    private final ExchangeView view;
    private final AccountView account;

    /** Whose limits bind the order: a master's hold for its whole firm. */
    private final List<AccountView> owners;

    private final InstrumentView instrument;
    private final long bestPrice;
    private final FeeSchedule.Rates fees;
    private final boolean isConditional;
    private final boolean isMarket;
    private final boolean isTrailing;
    private final long trigger;
    private final boolean waits;
    private final boolean atOnce;
    private final boolean isByAmount;
    private final long now;
    private final OrderView replaced;
    private PreviewBook book;
    private long apiKeyId;
    private List<NewOrderRequest> exits = List.of();

    /**
     * Constructs a preview.
     *
     * @param now time, ns.
     * @param replaced the account's open order whose place it takes, null for none.
     */
    OrderPreview(
            final NewOrderRequest order,
            final ExchangeView view,
            final long accountId,
            final long now,
            final OrderView replaced) {
        this.order = order;
        this.view = view;
        this.account = ReadModel.requireAccount(view, accountId);
        this.owners = account.isSubAccount() ? List.of(account, account.master()) : List.of(account);
        this.instrument = view.instrument(order.instrument().instrumentId());
        this.bestPrice = instrument.resting().bestPrice(order.side() == Side.BUY ? Side.SELL : Side.BUY);
        this.fees = view.rates(account, instrument.instrumentId());
        this.isConditional = OrderTypes.isConditional(order.type());
        this.isMarket = !isConditional && !OrderTypes.hasLimitPrice(order.type());
        this.isTrailing = OrderTerms.Term.TRAILING_DISTANCE.isOf(order.type());
        this.trigger = isTrailing ? trailingTrigger() : order.terms().stopPrice();
        this.waits = isConditional && !isTriggered();
        this.atOnce = OrderTerms.isAtOnce(order.timeInForce());
        this.isByAmount = order.terms().quoteAmount() != 0;
        this.now = now;
        this.replaced = replaced;
    }

    /** Has it count against a key's spending limits. */
    OrderPreview sentWith(final long key) {
        apiKeyId = key;
        return this;
    }

    OrderPreview withExits(final List<NewOrderRequest> bracket) {
        exits = bracket;
        return this;
    }

    /** What would become of the order, as REST answers it. */
    ObjectNode outcome() {
        refuse(
                !OrderTerms.isSupported(order.type(), order.timeInForce(), order.postOnly(), isByAmount),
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
        return toJson(fill(worstPrice, lots), hold);
    }

    private long lotsForAmount(final long worstPrice) {
        final BigInteger budget = BigInteger.valueOf(order.terms().quoteAmount())
                .multiply(PARTS_PER_MILLION)
                .divide(PARTS_PER_MILLION.add(BigInteger.valueOf(fees.taker())));
        final long lots = book(worstPrice, instrument.maxOrderQuantity() / instrument.lotSize())
                .lotsFor(budget, order.prevention());
        refuse(lots == 0, RejectReason.INVALID_QUOTE_AMOUNT);
        return lots;
    }

    private PreviewFill fill(final long worstPrice, final long lots) {
        if (waits || instrument.status() == InstrumentStatus.AUCTION) {
            return PreviewFill.none(order.quantity(), false);
        }
        if (isConditional && mayOnlyRest(worstPrice)) {
            return PreviewFill.none(order.quantity(), true);
        }
        final long allowed = order.reduceOnly() ? Math.min(lots, Math.abs(position()) / instrument.lotSize()) : lots;
        return book(worstPrice, lots).match(allowed, order.prevention(), order.timeInForce() == TimeInForce.FOK);
    }

    /** Copied once: an order by amount asks it how much that buys, and then what it trades. */
    private PreviewBook book(final long worstPrice, final long lots) {
        if (book == null) {
            book = new PreviewBook(
                    view, instrument, order.side(), account.master().account(), worstPrice, lots);
        }
        return book;
    }

    /** Where a trailing stop would first stand: its distance is rounded down to the tick. */
    private long trailingTrigger() {
        final long last = instrument.lastPrice();
        final long distance = order.terms().trailingOffset() != 0
                ? order.terms().trailingOffset()
                : share(BigInteger.valueOf(last), order.terms().trailingRate()).longValue();
        final long rounded = distance / instrument.tickSize() * instrument.tickSize();
        return order.side() == Side.BUY ? last + rounded : last - rounded;
    }

    private boolean isTriggered() {
        return OrderTypes.letsTriggeredIn(instrument.status()) && hasReached(order, trigger, instrument.lastPrice());
    }

    /** Whether the last price, 0 if there was none, has already reached the trigger. */
    static boolean hasReached(final NewOrderRequest order, final long trigger, final long lastPrice) {
        return lastPrice != 0
                && (OrderTypes.waitsForRise(order.type(), order.side() == Side.BUY)
                        ? trigger <= lastPrice
                        : trigger >= lastPrice);
    }

    /** Whether a triggered order would take where it may not. */
    private boolean mayOnlyRest(final long worstPrice) {
        final boolean isPostOnlyMarket = instrument.status() == InstrumentStatus.POST_ONLY;
        return isPostOnlyMarket && (atOnce || !OrderTypes.hasLimitPrice(order.type()))
                || (isPostOnlyMarket || order.postOnly()) && wouldTake(worstPrice);
    }

    /** Refuses what no market and no balance makes right. */
    void checkValues() {
        if (!isByAmount) {
            refuse(order.quantity() <= 0, RejectReason.INVALID_QUANTITY);
            refuse(order.quantity() % instrument.lotSize() != 0, RejectReason.QUANTITY_NOT_ON_LOT);
            refuse(order.quantity() > instrument.maxOrderQuantity(), RejectReason.QUANTITY_TOO_LARGE);
        }
        refuse(order.price() % instrument.tickSize() != 0, RejectReason.PRICE_NOT_ON_TICK);
        final SpecialTerms terms = order.terms();
        final RejectReason reason = OrderTerms.check(
                order.type(),
                order.timeInForce(),
                order.quantity(),
                terms.stopPrice(),
                terms.trailingOffset(),
                terms.trailingRate(),
                terms.displayQuantity(),
                terms.expireTime(),
                instrument.tickSize(),
                instrument.lotSize(),
                now);
        refuse(reason != RejectReason.NONE, reason);
        final BigInteger worth = isByAmount
                ? BigInteger.valueOf(terms.quoteAmount())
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

    /** The limit; of what is or becomes a market order the price that it does not trade beyond. */
    private long worstPrice() {
        if (order.price() != 0) {
            return order.price();
        }

        refuse(isMarket && bestPrice == 0, RejectReason.NO_LIQUIDITY);
        refuse(isTrailing && instrument.lastPrice() == 0, RejectReason.NO_LAST_PRICE);
        refuse(isTrailing && trigger < instrument.tickSize(), RejectReason.INVALID_TRAILING_OFFSET);
        final long from = isMarket ? bestPrice : trigger;
        final long band =
                share(BigInteger.valueOf(from), instrument.protectionBand()).longValue()
                        / instrument.tickSize()
                        * instrument.tickSize();
        return order.side() == Side.BUY ? from + band : from - band;
    }

    private void checkFlags(final long worstPrice) {
        refuse(order.postOnly() && !isConditional && wouldTake(worstPrice), RejectReason.POST_ONLY_WOULD_TAKE);
        refuse(
                order.rejectIfTriggered() && hasReached(order, trigger, instrument.lastPrice()),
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
                isByAmount ? BigInteger.valueOf(order.terms().quoteAmount()) : PreviewFill.value(worstPrice, quantity);
        refuse(
                limits.maxOrderNotional() != 0 && value.compareTo(BigInteger.valueOf(limits.maxOrderNotional())) > 0,
                RejectReason.ACCOUNT_NOTIONAL_LIMIT);
    }

    private void checkPosition(final AccountView owner, final long quantity) {
        // What reduces one account's position can enlarge its firm's.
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

    /** Towards the order's side, if all open orders of that side trade. A pair counts once. */
    private BigInteger largestPosition(final AccountView owner) {
        final BigInteger held = BigInteger.valueOf(order.side() == Side.BUY ? position(owner) : -position(owner));
        return owner.openOrders().stream()
                .filter(open -> open != replaced)
                .filter(open -> open.instrumentId() == instrument.instrumentId() && open.side() == order.side())
                .filter(open -> !open.specialTerms().isSecondLeg(open.orderId()))
                .map(open -> BigInteger.valueOf(open.leaves()))
                .reduce(held, BigInteger::add);
    }

    /** What it would hold: its worst case, fees included. */
    private BigInteger hold(final long worstPrice) {
        if (isByAmount) {
            return BigInteger.valueOf(order.terms().quoteAmount());
        }
        if (order.side() == Side.SELL) {
            return BigInteger.valueOf(order.quantity());
        }
        final BigInteger value = PreviewFill.value(worstPrice, order.quantity());
        final BigInteger hold = value.add(fee(value, Math.max(fees.maker(), fees.taker())));
        refuse(hold.bitLength() >= Long.SIZE, RejectReason.NOTIONAL_OVERFLOW);
        return hold;
    }

    private void checkCover(final BigInteger hold) {
        final BalanceView balance = account.balance(heldAsset());
        final BigInteger available = balance == null
                ? BigInteger.ZERO
                : BigInteger.valueOf(balance.available()).add(freed(balance));
        refuse(hold.compareTo(available) > 0, RejectReason.INSUFFICIENT_BALANCE);
    }

    private void checkExit(final NewOrderRequest exit) {
        final long stopPrice = exit.terms().stopPrice();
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

    /** A replaced order makes room only in the limit of the key that it counts against. */
    private void checkSpending(final BigInteger hold) {
        final long freed = replaced == null || replaced.chargedKey() != apiKeyId
                ? 0
                : freed(account.balance(heldAsset())).longValue();
        final List<SpendingView> limits = view.spendingLimits(apiKeyId);
        final long remaining = limits.stream()
                .filter(limit -> limit.assetId() == heldAsset())
                .mapToLong(limit -> limit.releasing(freed).remainingAt(now))
                .sum();
        refuse(!limits.isEmpty() && hold.longValue() > remaining, RejectReason.SPENDING_LIMIT);
    }

    /** What the replaced order holds of the same asset; the most, if it is a leg of a pair. */
    private BigInteger freed(final BalanceView balance) {
        if (replaced == null || replaced.side() != order.side()) {
            return BigInteger.ZERO;
        }
        if (replaced.specialTerms().linkedOrderId() != 0) {
            return BigInteger.valueOf(balance.held());
        }
        if (replaced.side() == Side.SELL) {
            return BigInteger.valueOf(replaced.leaves());
        }
        final BigInteger value = PreviewFill.value(replaced.price(), replaced.leaves());
        return value.add(fee(value, Math.max(fees.maker(), fees.taker())));
    }

    private int heldAsset() {
        return order.side() == Side.BUY ? instrument.quoteAsset() : instrument.baseAsset();
    }

    /** Who replaces an order of the other side may have been the best offer there. */
    private boolean wouldTake(final long price) {
        return instrument.status() != InstrumentStatus.AUCTION
                && (replaced == null || replaced.side() == order.side())
                && bestPrice != 0
                && (order.side() == Side.BUY ? bestPrice <= price : bestPrice >= price);
    }

    private ObjectNode toJson(final PreviewFill fill, final BigInteger hold) {
        final ObjectNode json = Json.object()
                .put("symbol", instrument.symbol())
                .put("status", status(fill))
                .put("waiting_for_trigger", waits)
                .put("filled_quantity", Amounts.text(fill.quantity()))
                .put(
                        "average_price",
                        fill.quantity() == 0
                                ? null
                                : Amounts.average(fill.notional(), BigInteger.valueOf(fill.quantity())))
                .put("fee", Amounts.text(fee(fill.notional(), fees.taker())));
        json.putObject("hold").put("asset", view.asset(heldAsset()).name()).put("amount", Amounts.text(hold));
        return json.put("sequence", view.sequence());
    }

    private String status(final PreviewFill fill) {
        if (fill.isCancelled() || fill.left() != 0 && !waits && (atOnce || !OrderTypes.hasLimitPrice(order.type()))) {
            return "cancelled";
        }
        if (fill.left() == 0) {
            return "filled";
        }
        return fill.quantity() == 0 ? "new" : "partially_filled";
    }

    /** Rounded down. */
    static BigInteger share(final BigInteger value, final int partsPerMillion) {
        return value.multiply(BigInteger.valueOf(partsPerMillion)).divide(PARTS_PER_MILLION);
    }

    /** Rounded up, as the cluster charges it. */
    private static BigInteger fee(final BigInteger notional, final int rate) {
        return notional.multiply(BigInteger.valueOf(rate))
                .add(PARTS_PER_MILLION.subtract(BigInteger.ONE))
                .divide(PARTS_PER_MILLION);
    }

    private static void refuse(final boolean condition, final RejectReason reason) {
        if (condition) {
            throw RejectTable.of(reason).exception();
        }
    }
}
