package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.command.OrderFields;
import io.unidatum.exchange.engine.rules.FlagRules;
import io.unidatum.exchange.engine.rules.MarketAccess;
import io.unidatum.exchange.engine.rules.NewOrderRules;
import io.unidatum.exchange.engine.rules.ProtectionPrice;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.engine.state.trading.TrailingStops;
import io.unidatum.exchange.protocol.OrderTypes;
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

    private final NewOrderDecoder decoder = new NewOrderDecoder();

    /** The orders that the checks treat as cancelled. */
    final ReplacedOrders replaced;

    private final ExchangeState state;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final AccountRegistry accounts;
    private final RiskRules riskRules;
    private final QuoteAmount quoteAmount;
    private final OrderFactory factory;
    private final OrderFields groupEntry;
    private OrderFields fields;

    /** Whether the order has none of the rare terms, whose rules are then skipped. */
    private boolean isPlain;

    OrderDraft(final ExchangeState state, final OrderFactory factory) {
        this.state = state;
        this.orders = state.orders;
        this.terms = state.terms;
        this.accounts = state.accounts;
        this.riskRules = new RiskRules(state);
        this.factory = factory;
        this.groupEntry = new OrderFields(state.hashing);
        this.replaced = new ReplacedOrders(state);
        this.quoteAmount = new QuoteAmount(state, replaced);
    }

    /** Takes the order of a NewOrder command. */
    void read(final Command command) {
        fields = command.order();
        decoder.wrap(
                command.buffer(),
                command.blockOffset(),
                command.blockLength(),
                command.version(NewOrderDecoder.BLOCK_LENGTH));
        isPlain = NewOrderRules.isPlain(decoder, fields);
    }

    /** Takes an order of a command's group, which is a NewOrder without its header. */
    void readGroupEntry(final Command command, final int index) {
        wrapGroupEntry(decoder, command, index);
        groupEntry.readNewOrder(command.bytes(), decoder.offset(), decoder.actingVersion(), command.account());
        fields = groupEntry;
        isPlain = NewOrderRules.isPlain(decoder, fields);
    }

    long instrumentId() {
        return fields.instrumentId();
    }

    int sideOrdinal() {
        return fields.sideOrdinal();
    }

    ClientOrderId clientOrderId() {
        return fields.clientOrderId();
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
        final RejectReason reason = checkKind();
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (!fields.clientOrderId().isPrintable()) {
            return RejectReason.INVALID_CLIENT_ORDER_ID;
        }
        return checkTerms(instrument, now, isSized);
    }

    /** Creates the order from validated fields. The caller must release it if it is rejected. */
    int create(final int account, final Instrument instrument, final long now) {
        final int order = factory.create(
                account,
                instrument,
                fields.sideOrdinal(),
                OrderKind.of(decoder.orderType(), decoder.timeInForce()),
                instrument.tick().divideExactly(fields.price()),
                instrument.lot().divideExactly(fields.quantity()));
        if (!isPlain) {
            addTerms(order, now);
        }
        return order;
    }

    /** Checks an order that is to enter the market now, and gives it a price and quantity if it has none. */
    RejectReason check(final int order, final int account, final Instrument instrument, final Command command) {
        final boolean isLimited = accounts.isLimited(account);
        RejectReason reason = RejectReason.NONE;
        if (instrument.isRestricted()) {
            reason = MarketAccess.checkNew(orders, order, replaced.bestFor(order));
        }
        if (reason == RejectReason.NONE && !accounts.isWithinRate(account, command.now()) && !command.isTest()) {
            reason = RejectReason.RATE_LIMITED;
        }
        if (reason == RejectReason.NONE
                && state.enforcesMinimumSize()
                && isTooSmall(order, instrument, orders.price(order))) {
            reason = RejectReason.ORDER_TOO_SMALL;
        }
        if (reason == RejectReason.NONE) {
            reason = checkRoom(order, account, instrument);
        }
        if (reason == RejectReason.NONE && !orders.isLimit(order)) {
            reason = findPrice(order, command.isTest());
        }
        if (reason == RejectReason.NONE && orders.flags(order) != 0) {
            reason = FlagRules.check(state, order, replaced.bestFor(order));
        }

        return reason == RejectReason.NONE && isLimited
                ? riskRules.check(order, replaced.countedLots(orders.side(order)))
                : reason;
    }

    /** Checks an exit that will wait for its entry, using the entry's price in place of the market price. */
    RejectReason checkPending(final int order, final int entry) {
        final Instrument instrument = orders.instrument(order);
        if (isTooSmall(order, instrument, orders.price(order))) {
            return RejectReason.ORDER_TOO_SMALL;
        }
        if (state.openOrders.get(orders.account(order), clientOrderId()) != NO_ORDER) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        if (state.checksExitsAgainstEntryPrice()
                && terms.wouldTriggerAt(order, terms.stopTicks(order), immediateTicks(entry))) {
            return RejectReason.WOULD_TRIGGER;
        }
        if (state.hasStopLossPrevention() && OrderTypes.stopsLoss(orders.type(order))) {
            orders.prevention(order, SelfTrades.ofStopLoss(SelfTrades.chosen(decoder.selfTradePreventionRaw())));
        }
        if (orders.isMarket(order)) {
            final long ticks = ProtectionPrice.ticks(
                    orders.instrument(order),
                    orders.side(order),
                    orders.isConditional(order) ? terms.stopTicks(order) : orders.price(entry));
            if (ticks == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
            orders.reopen(order, ticks, orders.leaves(order));
        }
        final long openLots = Money.addSaturating(
                orders.leaves(order), orders.side(order) == orders.side(entry) ? orders.leaves(entry) : 0);
        return riskRules.checkAmended(order, orders.price(order), orders.leaves(order), openLots);
    }

    /** The price of an entry's first trade if it trades on arrival, otherwise 0. */
    private long immediateTicks(final int entry) {
        return !orders.isConditional(entry)
                        && MarketAccess.wouldTake(orders.instrument(entry), orders.side(entry), orders.price(entry))
                ? orders.instrument(entry)
                        .book
                        .best(orders.side(entry).opposite())
                        .price()
                : 0;
    }

    private RejectReason checkKind() {
        if (!NewOrderRules.areCodesKnown(decoder, state) || !isPlain && !NewOrderRules.isKindKnown(decoder, state)) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        return isPlain || state.hasAdvancedOrders() && NewOrderRules.isSupported(decoder, state)
                ? RejectReason.NONE
                : RejectReason.UNSUPPORTED;
    }

    private RejectReason checkTerms(final Instrument instrument, final long now, final boolean isSized) {
        if (!isSized && fields.quantity() != 0) {
            return RejectReason.INVALID_QUANTITY;
        }
        final RejectReason reason = isSized ? NewOrderRules.checkQuantity(decoder, instrument) : RejectReason.NONE;
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final RejectReason ofPrice = NewOrderRules.checkPrice(decoder, instrument);
        return ofPrice != RejectReason.NONE || isPlain
                ? ofPrice
                : NewOrderRules.checkRareTerms(decoder, instrument, now);
    }

    private void addTerms(final int order, final long now) {
        final int flags = decoder.flags().getRaw();
        orders.makeSpecial(
                order, flags, SelfTrades.ofCommand(decoder.selfTradePreventionRaw(), orders.type(order), flags, state));
        orders.iceberg(order, orders.instrument(order).lots(decoder.displayQuantity()));
        terms.stopTicks(order, orders.instrument(order).ticks(decoder.stopPrice()));
        terms.quoteAmount(order, decoder.quoteAmount());
        terms.trailingOffset(order, NewOrderRules.trailingOffset(decoder));
        terms.trailingRate(order, NewOrderRules.trailingRate(decoder));
        terms.expireTime(order, expireTime(orders.timeInForce(order), decoder.expireTime(), now));
    }

    /** The cluster time, in ns, at which an order expires by its time in force; 0 if it does not. */
    static long expireTime(final TimeInForce timeInForce, final long goodTill, final long now) {
        return timeInForce == TimeInForce.DAY ? (now / DAY_NS + 1) * DAY_NS : goodTill;
    }

    /** Whether the order is below the minimum notional at a price. A price of 0 means unknown, and passes. */
    private boolean isTooSmall(final int order, final Instrument instrument, final long ticks) {
        return terms.isByAmount(order)
                ? terms.quoteAmount(order) < instrument.minNotional()
                : ticks != 0 && instrument.isTooSmall(ticks, orders.leaves(order));
    }

    private RejectReason checkRoom(final int order, final int account, final Instrument instrument) {
        final boolean mayStayOpen = orders.mayRest(order) || orders.isConditional(order);
        final int duplicate = state.openOrders.get(account, clientOrderId());
        if (duplicate != NO_ORDER && !replaced.contains(duplicate)) {
            return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
        }
        if (!mayStayOpen) {
            return replaced.count() == 0 ? state.capacity.checkFill(account, instrument) : RejectReason.NONE;
        }
        final RejectReason room = state.capacity.checkOrders(account, instrument, 1 - replaced.count());
        if (room != RejectReason.NONE) {
            return room;
        }
        final boolean isOneTooMany = !isPlain
                && orders.type(order) == OrderType.TRAILING_STOP
                && !instrument.triggers.mayTrailAnother(accounts.master(account))
                && !replaced.hasTrailingStop();
        return isOneTooMany ? RejectReason.TOO_MANY_TRAILING_STOPS : RejectReason.NONE;
    }

    /** Computes a market order's protection price, a trailing stop's initial trigger, and a quote amount's quantity. */
    private RejectReason findPrice(final int order, final boolean isTest) {
        final Instrument instrument = orders.instrument(order);
        long from = terms.stopTicks(order);
        if (orders.type(order) == OrderType.MARKET) {
            final PriceLevel best = replaced.bestFor(order);
            if (best == null || bound(order, best.price()) != best.price()) {
                return RejectReason.NO_LIQUIDITY;
            }
            from = best.price();
            if (state.enforcesMinimumSize() && isTooSmall(order, instrument, from)) {
                return RejectReason.ORDER_TOO_SMALL;
            }
        } else if (orders.type(order) == OrderType.TRAILING_STOP) {
            if (instrument.lastPrice() == 0) {
                return RejectReason.NO_LAST_PRICE;
            }
            terms.trailingPeak(order, TrailingStops.firstPeak(instrument, orders.isBuy(order)));
            terms.stopTicks(order, TrailingStops.trigger(orders, order, terms.trailingPeak(order)));
            from = terms.stopTicks(order);
            if (from == Money.OVERFLOW) {
                return RejectReason.NOTIONAL_OVERFLOW;
            }
            if (from < 1) {
                return RejectReason.INVALID_TRAILING_OFFSET;
            }
        }
        if (!orders.isMarket(order)) {
            return RejectReason.NONE;
        }
        final long measured = ProtectionPrice.ticks(instrument, orders.side(order), from);
        if (measured == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        final long ticks = orders.isConditional(order) ? measured : bound(order, measured);
        final long lots = terms.isByAmount(order)
                ? quoteAmount.lots(
                        order, ticks, instrument.lots(instrument.maxOrderQuantity()), state.maxOrdersSearched(), isTest)
                : orders.leaves(order);
        if (lots == 0) {
            return RejectReason.INVALID_QUOTE_AMOUNT;
        }
        orders.reopen(order, ticks, lots);
        return RejectReason.NONE;
    }

    private long bound(final int order, final long ticks) {
        return ProtectionPrice.bound(state, orders.instrument(order), orders.side(order), ticks);
    }
}
