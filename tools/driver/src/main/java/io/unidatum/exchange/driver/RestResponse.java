package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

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
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}");

    /**
     * Parses a response.
     *
     * @param retryAfter the {@code Retry-After} header, or null.
     * @throws UncheckedIOException if the body is neither empty nor JSON.
     */
    static RestResponse parse(final int status, final byte[] body, final String retryAfter) {
        final String seconds = retryAfter == null ? "" : retryAfter.strip();
        return new RestResponse(
                status, parseJson(body), SECONDS.matcher(seconds).matches() ? Integer.parseInt(seconds) : 0);
    }

    static JsonNode parseJson(final byte[] text) {
        try {
            return text.length == 0 ? MAPPER.createObjectNode() : MAPPER.readTree(text);
        } catch (final IOException ex) {
            throw new UncheckedIOException("not JSON: " + new String(text, StandardCharsets.UTF_8), ex);
        }
    }

    /** Returns a field's text, or an empty string if it is absent. */
    public String text(final String field) {
        return body.path(field).asText();
    }

    /** Returns the error code, or an empty string if the response is not an error. */
    public String errorCode() {
        return body.path("error").path("code").asText();
    }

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
