package io.unidatum.exchange.gateway.protocol.fix.message;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Map;

/** Maps API errors to FIX error codes and texts. Stateless. */
public final class Reasons {
    private static final int ORDER_REJECTED = -2010;

    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry("INVALID_PRICE", "Price (44)"),
            Map.entry("PRICE_NOT_ON_TICK", "Price (44)"),
            Map.entry("INVALID_QUANTITY", "OrderQty (38)"),
            Map.entry("QUANTITY_NOT_ON_LOT", "OrderQty (38)"),
            Map.entry("QUANTITY_TOO_LARGE", "OrderQty (38)"),
            Map.entry("QUANTITY_BELOW_FILLED", "OrderQty (38)"),
            Map.entry("ORDER_TOO_SMALL", "OrderQty (38)"),
            Map.entry("ACCOUNT_QUANTITY_LIMIT", "OrderQty (38)"),
            Map.entry("BOOK_SIDE_FULL", "OrderQty (38)"),
            Map.entry("NOTIONAL_OVERFLOW", "OrderQty (38)"),
            Map.entry("INVALID_QUOTE_AMOUNT", "CashOrderQty (152)"),
            Map.entry("INVALID_STOP_PRICE", "TriggerPrice (1102)"),
            Map.entry("WOULD_TRIGGER", "TriggerPrice (1102)"),
            Map.entry("INVALID_DISPLAY_QUANTITY", "MaxFloor (111)"),
            Map.entry("INVALID_TRAILING_OFFSET", "TriggerTrailingDeltaBips (25009)"),
            Map.entry("INVALID_EXPIRE_TIME", "ExpireTime (126)"),
            Map.entry("UNKNOWN_SYMBOL", "Symbol (55)"),
            Map.entry("AMBIGUOUS_SYMBOL", "Symbol (55)"),
            Map.entry("UNKNOWN_INSTRUMENT", "Symbol (55)"),
            Map.entry("POST_ONLY_WOULD_TAKE", "ExecInst (18)"),
            Map.entry("INVALID_CLIENT_ORDER_ID", "ClOrdID (11)"),
            Map.entry("DUPLICATE_CLIENT_ORDER_ID", "ClOrdID (11)"),
            Map.entry("UNKNOWN_ORDER", "OrigClOrdID (41)"),
            Map.entry("ORDER_CLOSED", "OrigClOrdID (41)"));

    private Reasons() {}

    /** Returns Text (58): the error message, prefixed with the offending field if known. */
    public static String text(final ApiError error) {
        if (error.code().equals(RejectReason.REQUEST_ID_REUSED.name())) {
            return "ClOrdID (11): was used for another request, choose another";
        }
        final String field = FIELDS.get(error.code());
        return field == null ? error.message() : field + ": " + error.message();
    }

    /** Returns ErrorCode (25016). Some codes differ from the spot API's, and clients depend on both sets. */
    public static int code(final ApiError error) {
        return switch (error.code()) {
            case "UNKNOWN_SYMBOL", "AMBIGUOUS_SYMBOL", "UNKNOWN_INSTRUMENT" -> -1121;
            case "UNKNOWN_ORDER" -> -2013;
            case "ORDER_CLOSED", "CANCEL_RESTRICTED" -> -2011;
            case "STALE_TIMESTAMP" -> -1021;
            case "RATE_LIMITED" -> -1015;
            case "IN_DOUBT" -> -1007;
            case "UNSUPPORTED" -> -1014;
            default ->
                switch (error.status()) {
                    case 400 -> -1013;
                    case 403 -> -2015;
                    // The request had no effect and is safe to retry.
                    case 503 -> -1008;
                    default -> ORDER_REJECTED;
                };
        };
    }
}
