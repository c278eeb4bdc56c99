package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import java.util.concurrent.CompletionException;

/**
 * An error in the spot API's format. Clients branch on the code, and some also on the message of a rejected order, so
 * those messages use the spot API's exact wording. All others are the exchange's own.
 *
 * @param code a negative error code.
 * @param message the error text.
 * @param retryAfterSeconds how long the client should wait before retrying, or 0 if unspecified.
 * @param data details of a partial result, or null.
 */
public record Refusal(int status, int code, String message, int retryAfterSeconds, ObjectNode data) {
    private static final int FILTER = -1013;
    private static final int ORDER_REJECTED = -2010;

    Refusal(final int status, final int code, final String message, final int retryAfterSeconds) {
        this(status, code, message, retryAfterSeconds, null);
    }

    /** Carries an error with a partial result. It has no stack trace, because it is an expected outcome. */
    static final class PartlyDone extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Refusal refusal;

        PartlyDone(final Refusal refusal) {
            super(refusal.message(), null, false, false);
            this.refusal = refusal;
        }
    }

    /** Translates a failure, or returns null for an internal fault. */
    public static Refusal of(final Throwable failure) {
        final Throwable cause = Failures.cause(failure);
        if (cause instanceof PartlyDone partly) {
            return partly.refusal;
        }
        return cause instanceof ApiException known ? of(known.error()) : null;
    }

    /** Returns the error of a partially executed request, and rethrows any other failure. */
    public static Refusal ofPartlyDone(final Throwable failure) {
        if (Failures.cause(failure) instanceof PartlyDone partly) {
            return partly.refusal;
        }
        throw failure instanceof CompletionException known ? known : new CompletionException(failure);
    }

    public static Refusal of(final ApiError error) {
        return switch (error.code()) {
            case "MISSING_FIELD" -> badRequest(error, -1102);
            case "UNKNOWN_PARAMETER" -> badRequest(error, -1104);
            case "EMPTY_PARAMETER" -> badRequest(error, -1105);
            case "DUPLICATE_PARAMETER" -> badRequest(error, -1101);
            case "NOT_NEEDED" -> badRequest(error, -1106);
            case "BAD_PRECISION" -> badRequest(error, -1111);
            case "INVALID_TIME_IN_FORCE" -> badRequest(error, -1115);
            case "INVALID_TYPE" -> badRequest(error, -1116);
            case "INVALID_SIDE" -> badRequest(error, -1117);
            case "INVALID_INTERVAL" -> badRequest(error, -1120);
            case "UNKNOWN_SYMBOL", "UNKNOWN_INSTRUMENT" -> new Refusal(400, -1121, "Invalid symbol.", 0);
            case "AMBIGUOUS_SYMBOL" -> badRequest(error, -1121);
            case "INVALID_SYMBOL_STATUS" -> badRequest(error, -1122);
            case "OTHER_SYMBOL_STATUS" -> badRequest(error, -1220);
            case "BAD_COMBINATION" -> badRequest(error, -1128);
            case "MALFORMED_JSON" -> badRequest(error, -1135);
            case "UNSUPPORTED" -> badRequest(error, -1014);
            case "STALE_TIMESTAMP" -> badRequest(error, -1021);
            case "EXPIRED_COMMAND" ->
                new Refusal(400, -1021, "Timestamp for this request is outside of the recvWindow.", 0);
            case "INVALID_SIGNATURE" -> badRequest(error, -1022);
            case "INVALID_CREDENTIALS", "MISSING_CREDENTIALS" -> new Refusal(401, -2014, error.message(), 0);
            case "INVALID_API_KEY", "NOT_PERMITTED", "NOT_A_TEST_ACCOUNT" ->
                new Refusal(401, -2015, error.message(), 0);
            case "NOT_FOUND", "METHOD_NOT_ALLOWED", "TICKERS_OFF" ->
                new Refusal(error.status(), -1020, error.message(), 0);
            case "SELF_TRADES_PREVENTED" -> badRequest(error, FILTER);
            case "INVALID_RESTRICTION" -> badRequest(error, -1145);
            case "NO_BINARY_ANSWERS" -> new Refusal(406, -1155, error.message(), 0);
            case "OTHER_CLIENT_ORDER_ID" ->
                new Refusal(400, -2039, "Client order ID is not correct for this order ID.", 0);
            case "CANCEL_REJECTED" -> new Refusal(400, -2011, "Unknown order sent.", 0);
            case "CANCEL_RESTRICTED" ->
                new Refusal(400, -2011, "Order was not canceled due to cancel restrictions.", 0);
            case "UNKNOWN_ORDER" -> new Refusal(400, -2013, "Order does not exist.", 0);
            case "ALREADY_SUBSCRIBED" -> badRequest(error, -2035);
            case "RATE_LIMITED", "TOO_MANY_SOCKETS" ->
                new Refusal(429, -1015, error.message(), error.retryAfterSeconds());
            case "IN_DOUBT" -> new Refusal(504, -1007, error.message(), 0);
            default -> ofOrder(error);
        };
    }

    /** Translates an order reject. */
    private static Refusal ofOrder(final ApiError error) {
        return switch (error.code()) {
            case "PRICE_NOT_ON_TICK", "INVALID_PRICE", "INVALID_STOP_PRICE" -> filter("PRICE_FILTER");
            case "QUANTITY_NOT_ON_LOT", "QUANTITY_TOO_LARGE", "INVALID_QUANTITY", "INVALID_QUOTE_AMOUNT" ->
                filter("LOT_SIZE");
            case "ORDER_TOO_SMALL", "NOTIONAL_OVERFLOW", "ACCOUNT_NOTIONAL_LIMIT" -> filter("NOTIONAL");
            case "INVALID_DISPLAY_QUANTITY" -> filter("ICEBERG_PARTS");
            case "INVALID_TRAILING_OFFSET" -> filter("TRAILING_DELTA");
            case "POSITION_LIMIT" -> filter("MAX_POSITION");
            case "TOO_MANY_OPEN_ORDERS" -> filter("MAX_NUM_ORDERS");
            case "INSUFFICIENT_BALANCE" -> rejected("Account has insufficient balance for requested action.");
            case "DUPLICATE_CLIENT_ORDER_ID" -> rejected("Duplicate order sent.");
            case "INSTRUMENT_HALTED", "INSTRUMENT_CANCEL_ONLY", "INSTRUMENT_IN_AUCTION" ->
                rejected("Market is closed.");
            case "WOULD_TRIGGER" -> rejected("Order would trigger immediately.");
            case "POST_ONLY_WOULD_TAKE" -> rejected("Order would immediately match and take.");
            case "INVALID_OCO" -> rejected("The relationship of the prices for the orders is not correct.");
            case "ACCOUNT_BLOCKED" -> rejected("This account may not place or cancel orders.");
            case "NOTHING_TO_AMEND" -> rejected("The requested action would change no state; rejecting");
            default -> ofStatus(error);
        };
    }

    private static Refusal ofStatus(final ApiError error) {
        final int code =
                switch (error.status()) {
                    case 400 -> -1130;
                    case 403 -> -1002;
                    case 408 -> -1007;
                    case 409, 422 -> ORDER_REJECTED;
                    case 413 -> -1101;
                    // The request had no effect. Clients treat this code as safe to retry.
                    case 503 -> -1001;
                    default -> -1000;
                };
        return new Refusal(
                code == ORDER_REJECTED ? 400 : error.status(), code, error.message(), error.retryAfterSeconds());
    }

    private static Refusal badRequest(final ApiError error, final int code) {
        return new Refusal(400, code, error.message(), 0);
    }

    private static Refusal filter(final String name) {
        return new Refusal(400, FILTER, "Filter failure: " + name, 0);
    }

    private static Refusal rejected(final String message) {
        return new Refusal(400, ORDER_REJECTED, message, 0);
    }

    public ObjectNode toJson() {
        final ObjectNode json = Json.object().put("code", code).put("msg", message);
        if (data != null) {
            json.set("data", data);
        }
        return json;
    }
}
