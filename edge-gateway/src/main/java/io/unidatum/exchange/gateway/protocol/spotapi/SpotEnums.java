package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTermRules.Term;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Maps order and market enums to and from their spot API names. Stateless. */
public final class SpotEnums {
    private SpotEnums() {}

    static Side side(final String word) {
        return switch (word) {
            case "BUY" -> Side.BUY;
            case "SELL" -> Side.SELL;
            default -> throw ApiError.badRequest("INVALID_SIDE", "side must be BUY or SELL");
        };
    }

    /** Parses a time in force. The spot API supports only GTC, IOC and FOK. */
    static TimeInForce timeInForce(final String word) {
        return switch (word) {
            case "GTC" -> TimeInForce.GTC;
            case "IOC" -> TimeInForce.IOC;
            case "FOK" -> TimeInForce.FOK;
            default -> throw ApiError.badRequest("INVALID_TIME_IN_FORCE", "timeInForce must be GTC, IOC or FOK");
        };
    }

    /** Returns the closest spot API time in force. Values without an equivalent are reported as GTC. */
    public static String timeInForce(final OrderType type, final TimeInForce timeInForce) {
        final boolean isShort = timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
        return isShort && type != OrderType.MARKET ? timeInForce.name() : "GTC";
    }

    /** Parses an order type. STOP_LOSS with a trailingDelta is a trailing stop. */
    static OrderType type(final String word, final boolean isTrailing) {
        for (final OrderType type : OrderTypes.ALL) {
            if (Term.TRAILING_DISTANCE.isOf(type) == isTrailing
                    && (of(type, false).equals(word) || of(type, true).equals(word))) {
                return type;
            }
        }
        throw isTrailing
                ? ApiError.unsupported("only a STOP_LOSS order has a trailingDelta")
                : ApiError.badRequest(
                        "INVALID_TYPE",
                        "type must be LIMIT, LIMIT_MAKER, MARKET, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT or"
                                + " TAKE_PROFIT_LIMIT");
    }

    static SelfTradePrevention prevention(final String word) {
        if (word == null) {
            return SelfTradePrevention.NULL_VAL;
        }
        return switch (word) {
            case "EXPIRE_TAKER" -> SelfTradePrevention.CANCEL_NEWEST;
            case "EXPIRE_MAKER" -> SelfTradePrevention.CANCEL_OLDEST;
            case "EXPIRE_BOTH" -> SelfTradePrevention.CANCEL_BOTH;
            case "DECREMENT" -> SelfTradePrevention.DECREMENT_AND_CANCEL;
            case "NONE" ->
                throw ApiError.badRequest(
                        "SELF_TRADES_PREVENTED",
                        "This symbol does not allow the specified self-trade prevention mode.");
            default ->
                throw ApiError.badRequest(
                        "INVALID_PARAMETER",
                        "selfTradePreventionMode must be EXPIRE_TAKER, EXPIRE_MAKER, EXPIRE_BOTH or DECREMENT");
        };
    }

    public static String of(final SelfTradePrevention prevention) {
        return switch (prevention) {
            case CANCEL_OLDEST -> "EXPIRE_MAKER";
            case CANCEL_BOTH -> "EXPIRE_BOTH";
            case DECREMENT_AND_CANCEL -> "DECREMENT";
            default -> "EXPIRE_TAKER";
        };
    }

    /**
     * Returns an order's stopPrice. For a trailing stop, Binance means by it the price at which the order begins to
     * trail. That is 0 here, because every order trails from the start.
     */
    public static long stopPrice(final OrderSpec terms) {
        return terms.type() == OrderType.TRAILING_STOP ? 0 : terms.stopPrice();
    }

    /** Returns the name of an order type. Trailing stops are reported as STOP_LOSS. */
    public static String of(final OrderType type, final boolean postOnly) {
        return switch (type) {
            case LIMIT -> postOnly ? "LIMIT_MAKER" : "LIMIT";
            case STOP, TRAILING_STOP -> "STOP_LOSS";
            case STOP_LIMIT -> "STOP_LOSS_LIMIT";
            default -> type.name();
        };
    }

    /** Returns the order status. An order cancelled by the exchange rather than its owner is reported as expired. */
    public static String status(final OrderRecord order) {
        if (order.isPending()) {
            return "PENDING_NEW";
        }
        if (order.status() != OrderStatus.CANCELLED) {
            return order.status().name();
        }
        if (order.cancelReason() == CancelReason.SELF_TRADE) {
            return "EXPIRED_IN_MATCH";
        }
        return OrderRecord.isByOwner(order.cancelReason()) ? "CANCELED" : "EXPIRED";
    }

    /** Returns the closest spot API expiry reason. */
    public static String expiryReason(final CancelReason reason) {
        return switch (reason) {
            case IOC_REMAINDER -> "UNFILLED_IOC_QUANTITY_EXPIRED";
            case FILL_OR_KILL -> "UNFILLED_FOK_ORDER_EXPIRED";
            case NO_LIQUIDITY, PROTECTION_PRICE -> "INSUFFICIENT_LIQUIDITY";
            case PRICE_COLLAR -> "EXECUTION_RULE_PRICE_RANGE_EXCEEDED";
            case OCO -> "OCO_TRIGGER";
            case OTO -> "OTO_PHASE_ONE_EXPIRED";
            case POST_ONLY, REDUCE_ONLY -> "REJECTED";
            default -> "EXCHANGE_CANCELED";
        };
    }

    /** Returns a market's status. The spot API shows a delisted market as being on a break. */
    static String status(final InstrumentInfo market) {
        if (!market.isListed()) {
            return market.isDelisted() ? "BREAK" : "PRE_TRADING";
        }
        return switch (market.status()) {
            case OPEN, POST_ONLY -> "TRADING";
            case CANCEL_ONLY -> "CANCEL_ONLY";
            case AUCTION -> "BREAK";
            default -> "HALT";
        };
    }
}
