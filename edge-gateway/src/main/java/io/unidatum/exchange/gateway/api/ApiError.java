package io.unidatum.exchange.gateway.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.TreeMap;

/**
 * The error response to a request that failed or whose outcome is unknown. Immutable.
 *
 * @param code a stable, upper-case code for programs.
 * @param message a human-readable explanation with a remedy.
 * @param retryAfterSeconds value of the Retry-After header, 0 for none.
 * @param clientOrderId the id to look up if the outcome is in doubt; otherwise null.
 * @param details further fields of the error, for a request that has had a part of its effect.
 */
public record ApiError(
        int status,
        String code,
        String message,
        int retryAfterSeconds,
        String clientOrderId,
        Map<String, Long> details) {
    /** An unexpected failure in the gateway. */
    public static final ApiError INTERNAL =
            new ApiError(500, "INTERNAL", "an internal error occurred: tell the operator");

    private static final String DOCUMENTATION = "/docs/errors#";

    /** An error without details. */
    public ApiError(
            final int status,
            final String code,
            final String message,
            final int retryAfterSeconds,
            final String clientOrderId) {
        this(status, code, message, retryAfterSeconds, clientOrderId, Map.of());
    }

    /** An error without Retry-After. */
    public ApiError(final int status, final String code, final String message) {
        this(status, code, message, 0, null);
    }

    /** Creates a 400 error for an invalid request. */
    public static ApiException badRequest(final String code, final String message) {
        return new ApiException(400, code, message);
    }

    /** Creates a 401 error for missing or invalid credentials. */
    public static ApiException unauthenticated(final String code, final String message) {
        return new ApiException(401, code, message);
    }

    /** Creates a 403 error for something that the caller may not do. */
    public static ApiException forbidden(final String code, final String message) {
        return new ApiException(403, code, message);
    }

    /** Creates a 404 error for something that does not exist. */
    public static ApiException notFound(final String code, final String message) {
        return new ApiException(404, code, message);
    }

    /** Creates a 409 error for a request that the current state rules out. */
    public static ApiException conflict(final String code, final String message) {
        return new ApiException(409, code, message);
    }

    /** Creates a 410 error for something that is no longer kept. */
    public static ApiException gone(final String code, final String message) {
        return new ApiException(410, code, message);
    }

    /** Creates a 422 error for a well-formed request that cannot be executed. */
    public static ApiException unprocessable(final String code, final String message) {
        return new ApiException(422, code, message);
    }

    /** Creates the 429 error for a request that exceeds a rate limit. */
    public static ApiException rateLimited(final String message, final int retryAfterSeconds) {
        return new ApiException(new ApiError(429, "RATE_LIMITED", message, retryAfterSeconds, null));
    }

    /** Creates the 504 error for a command whose outcome is unknown. The client order id may be null or empty. */
    public static ApiException inDoubt(final String clientOrderId) {
        final boolean isNamed = clientOrderId != null && !clientOrderId.isEmpty();
        final String message = isNamed
                ? "no response in time; the order may have been placed: check GET /api/v1/orders?client_order_id= "
                        + "before you send it again"
                : "no response in time; the request may have taken effect: repeat it with its Idempotency-Key, or "
                        + "look the order, transfer or withdrawal up before you send a new one";
        return new ApiException(new ApiError(504, "IN_DOUBT", message, 0, isNamed ? clientOrderId : null));
    }

    /** Returns {@link #INTERNAL} with a more specific message. */
    public static ApiError internal(final String message) {
        return new ApiError(500, "INTERNAL", message);
    }

    /** Creates a 503 error with Retry-After. */
    public static ApiException unavailable(final String code, final String message) {
        return new ApiException(new ApiError(503, code, message, 1, null));
    }

    /** Creates the 503 error that is returned once local data is known to contradict the cluster's history. */
    public static ApiException historyLost() {
        return unavailable(
                "HISTORY_LOST",
                "this service has stopped because its data does not match the cluster's: try again later");
    }

    /** Creates the error for a missing required field or parameter. */
    public static ApiException missing(final String name) {
        return badRequest("MISSING_FIELD", name + " is missing");
    }

    /** Creates the error for a well-formed request that uses an unsupported feature. */
    public static ApiException unsupported(final String message) {
        return badRequest("UNSUPPORTED", message);
    }

    /** Whether the request itself is at fault, so that sending it again is pointless. */
    public boolean isFinal() {
        return status < 500 && status != 429;
    }

    public ApiException exception() {
        return new ApiException(this);
    }

    /** Renders the response body: {@code {"error":{"code":…,"message":…,"request_id":…,"documentation":…}}}. */
    public ObjectNode toJson(final String requestId) {
        final ObjectNode root = Json.object();
        final ObjectNode error = root.putObject("error");
        error.put("code", code);
        error.put("message", message);
        error.put("request_id", requestId);
        putDetails(error);
        error.put("documentation", DOCUMENTATION + code);
        return root;
    }

    /** Adds the fields that only some errors have. */
    public void putDetails(final ObjectNode error) {
        if (clientOrderId != null) {
            error.put("client_order_id", clientOrderId);
        }
        new TreeMap<>(details).forEach(error::put);
    }
}
