package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTermRules.Term;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.Currency;
import quickfix.field.ExecInst;
import quickfix.field.ExpireTime;
import quickfix.field.MaxFloor;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.PegMoveType;
import quickfix.field.PegOffsetType;
import quickfix.field.PegOffsetValue;
import quickfix.field.Price;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.TargetStrategy;

/** Reads orders from the fields of a message, or of an entry in a list. Thread safe. */
record OrderReader(InstrumentDirectory instruments) {
    static final String POST_ONLY = "6";
    static final String REDUCE_ONLY = "E";

    private static final int PEG_PRICE_TYPE = 1094;
    private static final int SOR = 25032;
    private static final int MAX_BIPS = 9_999;
    private static final Pattern INSTRUCTIONS = Pattern.compile("[6E]?( [6E])?");

    /** Fields of unsupported features. Any value other than N is rejected. */
    private static final Map<Integer, String> UNSUPPORTED = new TreeMap<>(Map.of(
            PegOffsetValue.FIELD,
            "PegOffsetValue",
            PegMoveType.FIELD,
            "PegMoveType",
            PegOffsetType.FIELD,
            "PegOffsetType",
            PEG_PRICE_TYPE,
            "PegPriceType",
            TargetStrategy.FIELD,
            "TargetStrategy",
            SOR,
            "SOR"));

    OrderSpec read(final FieldMap fields) throws FieldNotFound, IncorrectTagValue {
        return read(fields, true);
    }

    /** Parses an order. {@code isSized} is false for an exit that takes its quantity from its entry. */
    OrderSpec read(final FieldMap fields, final boolean isSized) throws FieldNotFound, IncorrectTagValue {
        UNSUPPORTED.forEach((field, name) -> {
            if (!fields.getOptionalString(field).orElse("N").equals("N")) {
                throw ApiError.unsupported(name + " (" + field + "): is not supported, leave it out");
            }
        });
        final String name = OrderParser.checkClientOrderId(fields.getString(ClOrdID.FIELD));
        final var instrument = instruments.require(fields.getString(Symbol.FIELD));
        requireCurrency(fields, instrument.symbol());
        final Side side = side(fields);
        final int bips = bips(fields);
        final OrderType type = type(fields, side, bips != 0);
        final TimeInForce timeInForce = timeInForce(fields, type);
        final long quoteAmount = Term.QUOTE_AMOUNT.isOf(type) ? amount(fields, CashOrderQty.FIELD) : 0;
        if (quoteAmount == 0) {
            refuse(fields, CashOrderQty.FIELD, "only a market order can have one");
        } else {
            refuse(fields, OrderQty.FIELD, "give either OrderQty or CashOrderQty (152)");
        }
        final boolean hasLimit = Term.PRICE.isOf(type);
        if (!hasLimit) {
            refuse(fields, Price.FIELD, "orders of this OrdType (40) have none");
        }
        if (!Term.DISPLAY_QUANTITY.isOf(type)) {
            refuse(fields, MaxFloor.FIELD, "only a limit order can hide some of its quantity");
        }
        final boolean hasTrigger = Term.STOP_PRICE.isOf(type);
        if (!hasTrigger) {
            final String why = bips != 0
                    ? "a trailing order starts from the last price"
                    : "only orders that wait for a trigger price have one";
            refuse(fields, Tags.TRIGGER_PRICE, why);
            refuse(fields, StopPx.FIELD, why);
        }
        if (!OrderTypes.isConditional(type)) {
            refuse(fields, Tags.TRIGGER_DIRECTION, "only orders that wait for a trigger have one");
        }
        final String instructions = instructions(fields);
        return OrderSpec.builder()
                .instrumentId(instrument.instrumentId())
                .side(side)
                .type(type)
                .timeInForce(timeInForce)
                .clientOrderId(name)
                .prevention(prevention(fields))
                .postOnly(instructions.contains(POST_ONLY))
                .reduceOnly(instructions.contains(REDUCE_ONLY))
                .price(hasLimit ? required(fields, Price.FIELD) : 0)
                .quantity(quoteAmount == 0 && isSized ? required(fields, OrderQty.FIELD) : 0)
                .stopPrice(hasTrigger ? requiredTrigger(fields) : 0)
                .displayQuantity(amount(fields, MaxFloor.FIELD))
                .expireTime(expireTime(fields, timeInForce))
                .quoteAmount(quoteAmount)
                .trailingRate(bips * OrderSpec.PPM_PER_BIP)
                .persistent(FixValues.isYes(fields, Tags.PERSISTENT))
                .keepOnDisconnect(FixValues.isYes(fields, Tags.KEEP_ON_DISCONNECT))
                .build()
                .rejectingIfTriggered(FixValues.isYes(fields, Tags.REJECT_IF_TRIGGERED));
    }

    /** Parses the new terms of an order. Absent fields stay unchanged. */
    static AmendRequest terms(final FieldMap fields) throws IncorrectTagValue {
        return new AmendRequest(amount(fields, Price.FIELD), amount(fields, OrderQty.FIELD), trigger(fields));
    }

    /**
     * Refuses a Currency that is foreign to the market. The standard uses the field for the price's currency, and
     * currency traders for the quantity's, so both of the market's assets are accepted. An amount is always in the
     * quote asset.
     */
    static void requireCurrency(final FieldMap fields, final String symbol) {
        final String quote = MarketNames.quote(symbol);
        final String currency = fields.getOptionalString(Currency.FIELD).orElse(quote);
        final boolean isOfQuantity = symbol.equals(currency + "/" + quote) && !fields.isSetField(CashOrderQty.FIELD);
        if (!currency.equals(quote) && !isOfQuantity) {
            throw ApiError.unsupported("Currency (15): must be " + quote + ", or the base asset with OrderQty (38)");
        }
    }

    /** Returns ExecInst; empty if there is none. */
    static String instructions(final FieldMap fields) throws IncorrectTagValue {
        final String text = fields.getOptionalString(ExecInst.FIELD).orElse("");
        if (!text.isEmpty() && !INSTRUCTIONS.matcher(text).matches()) {
            throw new IncorrectTagValue(
                    ExecInst.FIELD, text, "ExecInst (18): must be 6 (post only), E (reduce only) or both");
        }
        return text;
    }

    static Side side(final FieldMap fields) throws FieldNotFound, IncorrectTagValue {
        final String text = fields.getString(quickfix.field.Side.FIELD);
        return switch (text) {
            case "1" -> Side.BUY;
            case "2" -> Side.SELL;
            default -> throw new IncorrectTagValue(quickfix.field.Side.FIELD, text, "must be 1 or 2");
        };
    }

    private static OrderType type(final FieldMap fields, final Side side, final boolean isTrailing)
            throws FieldNotFound, IncorrectTagValue {
        final String text = fields.getString(OrdType.FIELD);
        final String direction =
                fields.getOptionalString(Tags.TRIGGER_DIRECTION).orElse(side == Side.BUY ? "U" : "D");
        if (!direction.equals("U") && !direction.equals("D")) {
            throw new IncorrectTagValue(Tags.TRIGGER_DIRECTION, direction, "must be U or D");
        }
        for (final OrderType type : OrderTypes.ALL) {
            if (text.equals(String.valueOf(FixValues.type(type)))
                    && Term.TRAILING_DISTANCE.isOf(type) == isTrailing
                    && (!OrderTypes.isConditional(type) || direction.charAt(0) == FixValues.direction(type, side))) {
                return type;
            }
        }
        throw isTrailing
                ? new IncorrectTagValue(
                        Tags.TRAILING_BIPS, "", "only a stop order that becomes a market order can be trailing")
                : new IncorrectTagValue(OrdType.FIELD, text, "must be 1, 2, 3 or 4");
    }

    private static TimeInForce timeInForce(final FieldMap fields, final OrderType type) throws IncorrectTagValue {
        final String text =
                fields.getOptionalString(quickfix.field.TimeInForce.FIELD).orElse("1");
        final TimeInForce requested =
                switch (text) {
                    case "0" -> TimeInForce.DAY;
                    case "1" -> TimeInForce.GTC;
                    case "3" -> TimeInForce.IOC;
                    case "4" -> TimeInForce.FOK;
                    case "6" -> TimeInForce.GTD;
                    default ->
                        throw new IncorrectTagValue(quickfix.field.TimeInForce.FIELD, text, "must be 0, 1, 3, 4 or 6");
                };
        return OrderTermRules.timeInForce(type, requested);
    }

    private static long expireTime(final FieldMap fields, final TimeInForce timeInForce)
            throws FieldNotFound, IncorrectTagValue {
        if (timeInForce != TimeInForce.GTD) {
            refuse(fields, ExpireTime.FIELD, "only an order with TimeInForce (59) = 6 can have one");
            return 0;
        }
        return expireTime(fields);
    }

    static long expireTime(final FieldMap fields) throws FieldNotFound {
        final var time = fields.getUtcTimeStamp(ExpireTime.FIELD).toInstant(ZoneOffset.UTC);
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }

    private static SelfTradePrevention prevention(final FieldMap fields) throws IncorrectTagValue {
        final String text = fields.getOptionalString(Tags.SELF_TRADE_PREVENTION).orElse("");
        return switch (text) {
            case "" -> SelfTradePrevention.NULL_VAL;
            case "1", "6" ->
                throw ApiError.unsupported(
                        "SelfTradePreventionMode (25001): self-trades are always prevented, choose 2, 3, 4 or 5");
            case "2" -> SelfTradePrevention.CANCEL_NEWEST;
            case "3" -> SelfTradePrevention.CANCEL_OLDEST;
            case "4" -> SelfTradePrevention.CANCEL_BOTH;
            case "5" -> SelfTradePrevention.DECREMENT_AND_CANCEL;
            default -> throw new IncorrectTagValue(Tags.SELF_TRADE_PREVENTION, text, "must be 2, 3, 4 or 5");
        };
    }

    static int bips(final FieldMap fields) throws IncorrectTagValue {
        final String text = fields.getOptionalString(Tags.TRAILING_BIPS).orElse("");
        if (text.isEmpty()) {
            return 0;
        }
        if (!text.matches("[1-9][0-9]{0,3}")) {
            throw new IncorrectTagValue(Tags.TRAILING_BIPS, text, "must be 1 to " + MAX_BIPS);
        }
        return Integer.parseInt(text);
    }

    private static long requiredTrigger(final FieldMap fields) throws FieldNotFound, IncorrectTagValue {
        final long price = trigger(fields);
        if (price == 0) {
            throw new FieldNotFound(Tags.TRIGGER_PRICE);
        }
        return price;
    }

    private static long trigger(final FieldMap fields) throws IncorrectTagValue {
        final long stopPrice = amount(fields, StopPx.FIELD);
        final long triggerPrice = amount(fields, Tags.TRIGGER_PRICE);
        if (stopPrice != 0 && stopPrice != triggerPrice) {
            refuse(fields, Tags.TRIGGER_PRICE, "must equal StopPx (99), or be left out");
        }
        return stopPrice != 0 ? stopPrice : triggerPrice;
    }

    private static long required(final FieldMap fields, final int field) throws FieldNotFound, IncorrectTagValue {
        if (!fields.isSetField(field)) {
            throw new FieldNotFound(field);
        }
        return amount(fields, field);
    }

    /** Reads an amount; 0 if there is none. */
    static long amount(final FieldMap fields, final int field) throws IncorrectTagValue {
        final String text = fields.getOptionalString(field).orElse(null);
        if (text == null) {
            return 0;
        }
        try {
            final long value = Decimal8.parse(text);
            if (value > 0) {
                return value;
            }
        } catch (final NumberFormatException | ArithmeticException ex) {
            // Rejected below.
        }
        throw new IncorrectTagValue(field, text, "must be above 0, with at most 8 decimals");
    }

    private static void refuse(final FieldMap fields, final int field, final String why) throws IncorrectTagValue {
        if (fields.isSetField(field)) {
            throw new IncorrectTagValue(field, fields.getOptionalString(field).orElse(""), why);
        }
    }
}
