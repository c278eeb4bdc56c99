package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A REST response from the exchange.
 *
 * @param body the JSON body, or an empty object if there was none.
 * @param retryAfterSeconds the {@code Retry-After} header, or 0 if absent.
 */
public record RestResponse(int status, JsonNode body, int retryAfterSeconds) {
    public static final int TOO_MANY = 429;

    /** The exchange is temporarily not accepting requests. */
    public static final int UNAVAILABLE = 503;

    /** The cluster did not respond in time, so the outcome is unknown. */
    public static final int IN_DOUBT = 504;

    private static final int FIRST_ERROR = 300;

    /** Returns true for a 2xx status. */
    public boolean isOk() {
        return status < FIRST_ERROR;
    }

    /** Returns whether a retry may succeed: true for 429, 503 and 504. */
    public boolean isTransient() {
        return status == TOO_MANY || status == UNAVAILABLE || status == IN_DOUBT;
    }

    /** Formats the status, error code and message. */
    public String error() {
        final JsonNode error = body.path("error");
        return status + " " + error.path("code").asText("") + " "
                + error.path("message").asText("");
    }
}
