package io.unidatum.exchange.runtime;

import java.util.Map;

/** The response of a {@link JsonEndpoint}. The body is any value that Jackson serialises as a JSON object. */
public record JsonResponse(int status, Object body) {
    /** Creates a response with status 200. */
    public static JsonResponse ok(final Object body) {
        return new JsonResponse(200, body);
    }

    /**
     * Creates an error response.
     *
     * @param status HTTP status: 400 or above.
     * @param message a human-readable explanation.
     * @return {@code {"error":{"code","message"}}}.
     */
    public static JsonResponse error(final int status, final String code, final String message) {
        return new JsonResponse(status, Map.of("error", Map.of("code", code, "message", message)));
    }
}
