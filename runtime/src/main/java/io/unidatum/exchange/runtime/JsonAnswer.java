package io.unidatum.exchange.runtime;

import java.util.Map;

/** What a {@link JsonEndpoint} answers; the body is anything that Jackson writes as a JSON object. */
public record JsonAnswer(int status, Object body) {
    /** An answer with status 200. */
    public static JsonAnswer ok(final Object body) {
        return new JsonAnswer(200, body);
    }

    /**
     * An error.
     *
     * @param status HTTP status: 400 or above.
     * @param message for people: what to do.
     * @return {@code {"error":{"code","message"}}}.
     */
    public static JsonAnswer error(final int status, final String code, final String message) {
        return new JsonAnswer(status, Map.of("error", Map.of("code", code, "message", message)));
    }
}
