package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.protocol.LittleEndian.getLong;

import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.NewOrderRules;
import io.unidatum.exchange.engine.rules.OrderRules;
import io.unidatum.exchange.engine.rules.ProtectionPrice;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.MakerProtection;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.TrailingStops;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.CommandHeaderDecoder;
import io.unidatum.exchange.sbe.common.GroupSizeEncodingDecoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderListDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Decodes and validates a new order. It performs every check except those of funds and spending limits. */
final class OrderDraft {
    private static final long DAY_NS = 86_400_000_000_000L;

    final NewOrderDecoder decoder = new NewOrderDecoder();
    final ClientOrderId clientOrderId = new ClientOrderId();

    /** The orders that the checks treat as cancelled. */
    final ReplacedOrders replaced = new ReplacedOrders();

    private final ExchangeState state;
    private final RiskRules riskRules;
    private final OrderFactory orders;
    /** The fields that every order needs, which {@link #checkForm} decodes once. */
    private int codes;

    private long price;
    private long quantity;
    private boolean plainLimit;

    OrderDraft(final ExchangeState state, final OrderFactory orders) {
        this.state = state;
        this.riskRules = new RiskRules(state);
        this.orders = orders;
    }

    /** Points the decoder at an order of a command's group, which is a NewOrder without its header. */
    NewOrderDecoder wrapGroupEntry(final Command command, final int index) {
        return wrapGroupEntry(decoder, command, index);
    }

    static NewOrderDecoder wrapGroupEntry(final NewOrderDecoder decoder, final Command command, final int index) {
        final int at = command.tailOffset() + GroupSizeEncodingDecoder.ENCODED_LENGTH + index * command.tailWord(0);
        return decoder.wrap(
                command.buffer(),
                at - CommandHeaderDecoder.ENCODED_LENGTH,
                CommandHeaderDecoder.ENCODED_LENGTH + NewOrderListDecoder.OrdersDecoder.sbeBlockLength(),
                NewOrderDecoder.SCHEMA_VERSION);
    }

    /**
     * Validates the decoded fields, independently of the state of the market.
     *
     * @param isSized false for an exit that gets its quantity from its entry.
     */
    RejectReason checkForm(final Instrument instrument, final long now, final boolean isSized) {
        final byte[] bytes = decoder.buffer().byteArray();
        final int at = decoder.offset();
        codes = NewOrderRules.codes(decoder);
        price = getLong(bytes, at + NewOrderDecoder.priceEncodingOffset());
        quantity = getLong(bytes, at + NewOrderDecoder.quantityEncodingOffset());
        plainLimit = NewOrderRules.isPlainLimit(decoder, codes);
        RejectReason reason = plainLimit ? RejectReason.NONE : checkKind();
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (!clientOrderId
                .read(bytes, at + NewOrderDecoder.clientOrderIdEncodingOffset())
                .isPrintable()) {
            return RejectReason.INVALID_CLIENT_ORDER_ID;
        }
        if (!plainLimit || !isSized) {
            return checkTerms(instrument, now, isSized);
        }
        reason = OrderRules.checkQuantity(instrument, quantity);
        return reason == RejectReason.NONE ? OrderRules.checkPrice(instrument, price) : reason;
    }

    /** Creates the order from validated fields. The caller must release it to the pool if it is rejected. */
    EngineOrder create(final Account account, final Instrument instrument, final long now) {
        final EngineOrder order = orders.create(
                account,
                instrument,
                NewOrderRules.side(codes),
                plainLimit ? OrderType.LIMIT : decoder.orderType(),
                plainLimit ? NewOrderRules.plainTimeInForce(codes) : decoder.timeInForce(),
                instrument.ticks(price),
                instrument.lots(quantity));
        if (!plainLimit && !NewOrderRules.isPlain(decoder)) {
            addTerms(order, now);
        }
        return order;
    }

    /** Checks an order that is to enter the market now, and gives it a price and quantity if it has none. */
    RejectReason check(final EngineOrder order, final Command command) {
        final Account account = order.account;
        final Instrument instrument = order.instrument;
        RejectReason reason = RejectReason.NONE;
        if (instrument.isRestricted) {
            reason = MarketAccess.checkNew(order, replaced.bestFor(order));
        }
        if (reason == RejectReason.NONE && !account.isWithinRate(command.now()) && !command.isTest()) {
            reason = RejectReason.RATE_LIMITED;
        }
        if (reason == RejectReason.NONE && state.enforcesMinimumSize() && isTooSmall(order, order.price())) {
            reason = RejectReason.ORDER_TOO_SMALL;
        }
        if (reason == RejectReason.NONE) {
            reason = checkRoom(order);
        }
        if (reason == RejectReason.NONE && !order.isLimit()) {
            reason = findPrice(order, command.isTest());
        }
        if (reason == RejectReason.NONE && order.flags != 0) {
            reason = checkFlags(order);
        }

        return reason == RejectReason.NONE && account.limited
                ? riskRules.check(order, replaced.countedLots(order.side()))
                : reason;
    }

    /** Checks an exit that will wait for its entry, using the entry's price in place of the market price. */
    RejectReason checkPending(final EngineOrder order, final EngineOrder entry) {
        if (isTooSmall(order, order.price())) {
            return RejectReason.ORDER_TOO_SMALL;
        }
        if (state.openOrders.get(order.account, clientOrderId) != null) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        if (state.checksExitsAgainstEntryPrice() && order.wouldTriggerAt(order.stopTicks, immediateTicks(entry))) {
            return RejectReason.WOULD_TRIGGER;
        }
        if (state.hasStopLossPrevention() && OrderTypes.stopsLoss(order.type())) {
            order.prevention(SelfTrades.ofStopLoss(SelfTrades.chosen(decoder.selfTradePreventionRaw())));
        }
        if (order.isMarket()) {
            final long ticks = ProtectionPrice.ticks(
                    order.instrument, order.side(), order.isConditional() ? order.stopTicks : entry.price());
            if (ticks == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
            order.reopen(ticks, order.leaves());
        }
        final long openLots = Money.addSaturating(order.leaves(), order.side() == entry.side() ? entry.leaves() : 0);
        return riskRules.checkAmended(order, order.price(), order.leaves(), openLots);
    }

    /** The price of an entry's first trade if it trades on arrival, otherwise 0. */
    private static long immediateTicks(final EngineOrder entry) {
        return !entry.isConditional() && MarketAccess.wouldTake(entry.instrument, entry.side(), entry.price())
                ? entry.instrument.book.best(entry.side().opposite()).price()
                : 0;
    }

    private RejectReason checkKind() {
        if (!NewOrderRules.areEnumsKnown(decoder, state)) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        return NewOrderRules.isPlain(decoder) || state.hasAdvancedOrders() && NewOrderRules.isSupported(decoder)
                ? RejectReason.NONE
                : RejectReason.UNSUPPORTED;
    }

    private RejectReason checkTerms(final Instrument instrument, final long now, final boolean isSized) {
        if (!isSized && quantity != 0) {
            return RejectReason.INVALID_QUANTITY;
        }
        final RejectReason reason = isSized ? NewOrderRules.checkQuantity(decoder, instrument) : RejectReason.NONE;
        return reason == RejectReason.NONE ? NewOrderRules.checkPrices(decoder, instrument, now) : reason;
    }

    private void addTerms(final EngineOrder order, final long now) {
        order.special = true;
        order.flags = decoder.flags().getRaw();
        order.prevention(
                order.has(OrderFlag.PERSISTENT)
                        ? SelfTrades.ofStopLoss(SelfTrades.chosen(decoder.selfTradePreventionRaw()))
                        : SelfTrades.prevention(SelfTrades.chosen(decoder.selfTradePreventionRaw())));
        order.guarded(order.has(OrderFlag.REDUCE_ONLY));
        order.iceberg(order.instrument.lots(decoder.displayQuantity()));
        order.stopTicks = order.instrument.ticks(decoder.stopPrice());
        order.quoteAmount = decoder.quoteAmount();
        order.trailingOffset = NewOrderRules.trailingOffset(decoder);
        order.trailingRate = NewOrderRules.trailingRate(decoder);
        order.expireTime = expireTime(order.timeInForce(), decoder.expireTime(), now);
    }

    /** The cluster time, in ns, at which an order expires by its time in force; 0 if it does not. */
    static long expireTime(final TimeInForce timeInForce, final long goodTill, final long now) {
        return timeInForce == TimeInForce.DAY ? (now / DAY_NS + 1) * DAY_NS : goodTill;
    }

    /** Whether the order is below the minimum notional at a price. A price of 0 means unknown, and passes. */
    private static boolean isTooSmall(final EngineOrder order, final long ticks) {
        return order.isByAmount()
                ? order.quoteAmount < ProtocolLimits.MIN_NOTIONAL
                : ticks != 0 && order.instrument.isTooSmall(ticks, order.quantityLots);
    }

    private RejectReason checkRoom(final EngineOrder order) {
        final EngineOrder duplicate = state.openOrders.get(order.account, clientOrderId);
        if (duplicate != null && !replaced.contains(duplicate)) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        if (!order.mayRest && !order.isConditional()) {
            return replaced.count() == 0
                    ? state.capacity.checkFill(order.account, order.instrument)
                    : RejectReason.NONE;
        }
        final RejectReason room = state.capacity.checkOrders(order.account, order.instrument, 1 - replaced.count());
        if (room != RejectReason.NONE) {
            return room;
        }
        final boolean isOneTooMany = order.special
                && order.type() == OrderType.TRAILING_STOP
                && !order.instrument.triggers.mayTrailAnother(order.account)
                && !replaced.hasTrailingStop();
        return isOneTooMany ? RejectReason.TOO_MANY_TRAILING_STOPS : RejectReason.NONE;
    }

    /** Computes a market order's protection price, a trailing stop's initial trigger, and a quote amount's quantity. */
    private RejectReason findPrice(final EngineOrder order, final boolean isTest) {
        final Instrument instrument = order.instrument;
        long from = order.stopTicks;
        if (order.type() == OrderType.MARKET) {
            final PriceLevel best = replaced.bestFor(order);
            if (best == null) {
                return RejectReason.NO_LIQUIDITY;
            }
            from = best.price();
            if (state.enforcesMinimumSize() && isTooSmall(order, from)) {
                return RejectReason.ORDER_TOO_SMALL;
            }
        } else if (order.type() == OrderType.TRAILING_STOP) {
            if (instrument.lastPrice == 0) {
                return RejectReason.NO_LAST_PRICE;
            }
            order.trailingPeak = instrument.ticks(instrument.lastPrice);
            order.stopTicks = TrailingStops.trigger(order, order.trailingPeak);
            from = order.stopTicks;
            if (from == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
            if (from < 1) {
                return RejectReason.INVALID_TRAILING_OFFSET;
            }
        }
        if (!order.isMarket()) {
            return RejectReason.NONE;
        }
        final long ticks = ProtectionPrice.ticks(instrument, order.side(), from);
        if (ticks == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (order.quoteAmount != 0) {
            final long max = instrument.lots(instrument.maxOrderQuantity);
            order.quantityLots =
                    QuoteAmount.lots(order, ticks, max, state.maxOrdersSearched(), replaced, state.overdue, isTest);
            if (order.quantityLots == 0) {
                return RejectReason.INVALID_QUOTE_AMOUNT;
            }
        }
        order.reopen(ticks, order.quantityLots);
        return RejectReason.NONE;
    }

    private RejectReason checkFlags(final EngineOrder order) {
        if (order.isQuote()
                && MakerProtection.isFrozen(state.positions.get(order.account, order.instrument), state.time)) {
            return RejectReason.MAKER_PROTECTION;
        }
        if (order.has(OrderFlag.POST_ONLY)
                && !order.isConditional()
                && MarketAccess.wouldTake(order.instrument, replaced.bestFor(order), order.side(), order.price())) {
            return RejectReason.POST_ONLY_WOULD_TAKE;
        }
        if (order.wouldTriggerAt(order.stopTicks)) {
            return RejectReason.WOULD_TRIGGER;
        }
        return order.has(OrderFlag.REDUCE_ONLY) && ReduceOnly.allowedLots(state.positions, order) == 0
                ? RejectReason.NO_POSITION_TO_REDUCE
                : RejectReason.NONE;
    }
}
