package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * What a client is told when a request had no effect, or may have had one. Immutable.
 *
 * @param code stable, upper case; programs decide by it.
 * @param message says what to do; people read it.
 * @param retryAfterSeconds value of the Retry-After header, 0 for none.
 * @param clientOrderId to ask for when the outcome is in doubt, null otherwise.
 */
public record ApiError(int status, String code, String message, int retryAfterSeconds, String clientOrderId) {
    /** A fault of the gateway's own. */
    public static final ApiError INTERNAL =
            new ApiError(500, "INTERNAL", "an internal error occurred: tell the operator");

    private static final String DOCUMENTATION = "/docs/errors#";

    /** An error without Retry-After. */
    public ApiError(final int status, final String code, final String message) {
        this(status, code, message, 0, null);
    }

    /** The request itself is wrong: status 400. */
    public static ApiException badRequest(final String code, final String message) {
        return new ApiException(400, code, message);
    }

    /** The gateway cannot serve this now: status 503 with Retry-After. */
    public static ApiException unavailable(final String code, final String message) {
        return new ApiException(new ApiError(503, code, message, 1, null));
    }

    /** Refuses to serve data that the cluster's history contradicts. */
    public static ApiException historyLost() {
        return unavailable(
                "HISTORY_LOST",
                "this service has stopped because its data does not match the cluster's: try again later");
    }

    /** A field or parameter must be there, and is not. */
    public static ApiException missing(final String name) {
        return badRequest("MISSING_FIELD", name + " is missing");
    }

    /** What is asked for is understood, but not offered. */
    public static ApiException unsupported(final String message) {
        return badRequest("UNSUPPORTED", message);
    }

    public ApiException exception() {
        return new ApiException(this);
    }

    /** The body of an answer: {@code {"error":{"code":…,"message":…,"request_id":…,"documentation":…}}}. */
    public ObjectNode toJson(final String requestId) {
        final ObjectNode root = Json.object();
        final ObjectNode error = root.putObject("error");
        error.put("code", code);
        error.put("message", message);
        error.put("request_id", requestId);
        if (clientOrderId != null) {
            error.put("client_order_id", clientOrderId);
        }
        error.put("documentation", DOCUMENTATION + code);
        return root;
    }
}
