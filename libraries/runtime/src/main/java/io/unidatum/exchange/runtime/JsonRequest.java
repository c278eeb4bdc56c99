package io.unidatum.exchange.runtime;

import java.io.InputStream;
import java.util.Map;

/**
 * A request to a {@link JsonEndpoint}.
 *
 * @param path the remainder after the endpoint's own path, without a leading slash; empty for the endpoint itself.
 * @param query parameters by name; the last value wins if a name is repeated.
 * @param body the body of a POST request.
 */
public record JsonRequest(String path, Map<String, String> query, InputStream body) {
    public JsonRequest(final String path, final Map<String, String> query) {
        this(path, query, InputStream.nullInputStream());
    }

    /** Returns a query parameter, or null if it is missing or empty. */
    public String text(final String name) {
        final String value = query.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /**
     * Parses an optional integer parameter.
     *
     * @param absent the value to return if the parameter is missing.
     * @throws IllegalArgumentException if the value is not an integer within the range.
     */
    public long number(final String name, final long absent, final long min, final long max) {
        final String text = text(name);
        if (text == null) {
            return absent;
        }
        try {
            final long value = Long.parseLong(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (final NumberFormatException ex) {
            // Reported below with the same message as an out-of-range value.
        }
        throw new IllegalArgumentException(name + " must be a whole number from " + min + " to " + max);
    }

    /**
     * Parses a required integer parameter.
     *
     * @throws IllegalArgumentException if it is missing or is not an integer within the range.
     */
    public long required(final String name, final long min, final long max) {
        if (text(name) == null) {
            throw new IllegalArgumentException("the parameter " + name + " is missing");
        }
        return number(name, min, min, max);
    }
}
