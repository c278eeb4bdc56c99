package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.KnownNames;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTermRules.Term;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Parses orders from JSON. Unknown fields are errors, because ignoring one would place a different order than intended.
 * Checks that depend on the market, account or instrument are left to the cluster. Thread safe.
 */
public final class OrderParser {
    public static final KnownNames ORDER_FIELDS = KnownNames.of(
            "symbol",
            "side",
            "type",
            "order_type",
            "quantity",
            "price",
            "time_in_force",
            "stop_price",
            "display_quantity",
            "expire_time",
            "quote_amount",
            "trailing_offset",
            "trailing_bps",
            "self_trade_prevention",
            "client_order_id",
            "post_only",
            "reduce_only",
            "reject_if_triggered",
            "persistent",
            "keep_on_disconnect",
            "take_profit",
            "stop_loss");

    public static final KnownNames OCO_FIELDS = KnownNames.of(
            "symbol",
            "side",
            "quantity",
            "price",
            "stop_price",
            "stop_limit_price",
            "time_in_force",
            "expire_time",
            "self_trade_prevention",
            "client_order_id",
            "stop_client_order_id",
            "post_only",
            "reduce_only",
            "reject_if_triggered",
            "persistent",
            "keep_on_disconnect");

    private static final long UNITS_PER_PPM_IN_BPS = 1_000_000;
    private static final long MAX_PPM = 999_999;

    private final InstrumentDirectory instruments;

    public OrderParser(final InstrumentDirectory instruments) {
        this.instruments = instruments;
    }

    /**
     * Looks up an instrument by symbol.
     *
     * @throws ApiException UNKNOWN_SYMBOL if there is none.
     */
    public InstrumentInfo instrument(final String symbol) {
        return instruments.require(symbol);
    }

    /**
     * Reads a new order.
     *
     * @throws ApiException with a code such as MISSING_FIELD, UNKNOWN_SYMBOL or INVALID_PRICE if it is invalid.
     */
    public OrderSpec parseOrder(final ObjectNode json) {
        ORDER_FIELDS.rejectUnknown(json);
        final var instrument = instruments.require(Fields.requiredText(json, "symbol"));
        final Side side = OrderEnums.side(Fields.requiredText(json, "side"));
        final OrderType type = OrderEnums.type(json);
        final TimeInForce timeInForce = OrderEnums.timeInForce(json, type);
        final long quoteAmount = Fields.amount(
                json,
                "quote_amount",
                "INVALID_QUOTE_AMOUNT",
                OrderTermRules.mayBeByAmount(type, side),
                "only market buys can have a quote_amount");
        final long quantity = Fields.requiredAmount(
                json,
                "quantity",
                quoteAmount == 0 ? "INVALID_QUANTITY" : "INVALID_QUOTE_AMOUNT",
                quoteAmount == 0,
                "give either quantity or quote_amount");
        final OrderSpec.Builder order = OrderSpec.builder()
                .instrumentId(instrument.instrumentId())
                .side(side)
                .type(type)
                .timeInForce(timeInForce)
                .quantity(quantity)
                .quoteAmount(quoteAmount)
                .prevention(OrderEnums.prevention(json))
                .postOnly(Fields.flag(json, "post_only"))
                .reduceOnly(Fields.flag(json, "reduce_only"))
                .price(price(json, type))
                .stopPrice(stopPrice(json, type))
                .displayQuantity(displayQuantity(json, type))
                .expireTime(expireTime(json, timeInForce))
                .trailingOffset(trailingOffset(json, type))
                .trailingRate(trailingRate(json))
                .clientOrderId(Fields.clientOrderId(json, "client_order_id"));
        final boolean rejectIfTriggered = Fields.flag(json, "reject_if_triggered");
        return order.persistent(Fields.flag(json, "persistent"))
                .keepOnDisconnect(Fields.flag(json, "keep_on_disconnect"))
                .build()
                .rejectingIfTriggered(rejectIfTriggered);
    }

    /**
     * Reads a plain OCO pair: a limit order, and a stop that shrinks as the limit order fills. The stop is never
     * post-only.
     *
     * @throws ApiException with a code such as MISSING_FIELD, UNKNOWN_SYMBOL or INVALID_PRICE if it is invalid.
     */
    public OrderListRequest parseOco(final ObjectNode json) {
        OCO_FIELDS.rejectUnknown(json);
        final var instrument = instruments.require(Fields.requiredText(json, "symbol"));
        final Side side = OrderEnums.side(Fields.requiredText(json, "side"));
        final TimeInForce timeInForce = OrderEnums.timeInForce(json, OrderType.LIMIT);
        final String clientOrderId = Fields.clientOrderId(json, "client_order_id");
        final String stopClientOrderId = Fields.clientOrderId(json, "stop_client_order_id");
        if (!clientOrderId.isEmpty() && clientOrderId.equals(stopClientOrderId)) {
            throw ApiError.badRequest(
                    "INVALID_CLIENT_ORDER_ID", "client_order_id and stop_client_order_id must differ");
        }
        final OrderSpec.Builder limit = OrderSpec.builder()
                .instrumentId(instrument.instrumentId())
                .side(side)
                .type(OrderType.LIMIT)
                .timeInForce(timeInForce)
                .clientOrderId(clientOrderId)
                .prevention(OrderEnums.prevention(json))
                .postOnly(Fields.flag(json, "post_only"))
                .reduceOnly(Fields.flag(json, "reduce_only"))
                .quantity(Fields.requiredAmount(json, "quantity", "INVALID_QUANTITY"))
                .price(Fields.requiredAmount(json, "price", "INVALID_PRICE"));
        final long stopPrice = Fields.requiredAmount(json, "stop_price", "INVALID_STOP_PRICE");
        final long stopLimitPrice = Fields.amount(json, "stop_limit_price", "INVALID_PRICE");
        limit.expireTime(expireTime(json, timeInForce));
        final boolean rejectIfTriggered = Fields.flag(json, "reject_if_triggered");
        final boolean persistent = Fields.flag(json, "persistent");
        final OrderSpec first =
                limit.keepOnDisconnect(Fields.flag(json, "keep_on_disconnect")).build();
        final OrderSpec stop = first.toBuilder()
                .type(stopLimitPrice == 0 ? OrderType.STOP : OrderType.STOP_LIMIT)
                .clientOrderId(stopClientOrderId)
                .postOnly(false)
                .persistent(persistent)
                .shrinks(true)
                .price(stopLimitPrice)
                .stopPrice(stopPrice)
                .build();
        return OrderListRequest.pair(first, stop.rejectingIfTriggered(rejectIfTriggered));
    }

    /**
     * Reads new terms of an order.
     *
     * @throws ApiException with a code such as INVALID_PRICE or NOTHING_TO_AMEND if they cannot be read.
     */
    public AmendRequest parseAmend(final ObjectNode json) {
        BodyFields.AMENDMENT.rejectUnknown(json);
        return terms(json);
    }

    /** Parses the amended terms, ignoring other fields. */
    static AmendRequest terms(final ObjectNode json) {
        final AmendRequest terms = new AmendRequest(
                Fields.amount(json, "price", "INVALID_PRICE"),
                Fields.amount(json, "quantity", "INVALID_QUANTITY"),
                Fields.amount(json, "stop_price", "INVALID_STOP_PRICE"));
        if (terms.price() == 0 && terms.quantity() == 0 && terms.stopPrice() == 0) {
            throw ApiError.badRequest("NOTHING_TO_AMEND", "give a new price, quantity or stop_price");
        }
        return terms;
    }

    /**
     * Checks a client's own order id.
     *
     * @throws ApiException INVALID_CLIENT_ORDER_ID if it is not 1 to 36 printable ASCII characters.
     */
    public static String checkClientOrderId(final String text) {
        if (text.isEmpty()
                || text.length() > NewOrderEncoder.clientOrderIdLength()
                || !text.chars().allMatch(c -> c >= 0x20 && c < 0x7f)) {
            throw RejectTable.of(RejectReason.INVALID_CLIENT_ORDER_ID).exception();
        }
        return text;
    }

    private static long price(final ObjectNode json, final OrderType type) {
        return Fields.requiredAmount(
                json,
                "price",
                "INVALID_PRICE",
                Term.PRICE.isOf(type),
                "market orders, and orders that become market orders, have no price: leave it out, "
                        + "or use a limit type");
    }

    private static long stopPrice(final ObjectNode json, final OrderType type) {
        return Fields.requiredAmount(
                json,
                "stop_price",
                "INVALID_STOP_PRICE",
                Term.STOP_PRICE.isOf(type),
                "only " + OrderEnums.WITH_STOP_PRICE + " orders have a stop_price");
    }

    private static long displayQuantity(final ObjectNode json, final OrderType type) {
        return Fields.amount(
                json,
                "display_quantity",
                "INVALID_DISPLAY_QUANTITY",
                Term.DISPLAY_QUANTITY.isOf(type),
                "only a limit order can have a display_quantity");
    }

    private static long expireTime(final ObjectNode json, final TimeInForce timeInForce) {
        final long time = Fields.time(json, "expire_time", "INVALID_EXPIRE_TIME");
        if (timeInForce == TimeInForce.GTD && time == 0) {
            throw ApiError.missing("expire_time");
        }
        if (timeInForce != TimeInForce.GTD && time != 0) {
            throw ApiError.badRequest("INVALID_EXPIRE_TIME", "expire_time is only for time_in_force GTD");
        }
        return time;
    }

    private static long trailingOffset(final ObjectNode json, final OrderType type) {
        requireTrailing(json, type);
        return Fields.amount(json, "trailing_offset", "INVALID_TRAILING_OFFSET");
    }

    private static int trailingRate(final ObjectNode json) {
        final long units = Fields.amount(json, "trailing_bps", "INVALID_TRAILING_OFFSET");
        if (units == 0) {
            return 0;
        }
        final long ppm = units / UNITS_PER_PPM_IN_BPS;
        if (units % UNITS_PER_PPM_IN_BPS != 0 || ppm < 1 || ppm > MAX_PPM) {
            throw ApiError.badRequest(
                    "INVALID_TRAILING_OFFSET", "trailing_bps must be 0.01 to 9999.99 with at most 2 decimals");
        }
        return (int) ppm;
    }

    private static void requireTrailing(final ObjectNode json, final OrderType type) {
        if (!Term.TRAILING_DISTANCE.isOf(type)) {
            final String why = "trailing_offset and trailing_bps are only for trailing_stop orders";
            Fields.rejectAmount(json, "trailing_offset", "INVALID_TRAILING_OFFSET", why);
            Fields.rejectAmount(json, "trailing_bps", "INVALID_TRAILING_OFFSET", why);
        } else if (Fields.amount(json, "trailing_offset", "INVALID_TRAILING_OFFSET")
                == 0
                == (Fields.amount(json, "trailing_bps", "INVALID_TRAILING_OFFSET") == 0)) {
            throw ApiError.badRequest(
                    "INVALID_TRAILING_OFFSET", "a trailing_stop order needs either trailing_offset or trailing_bps");
        }
    }
}
