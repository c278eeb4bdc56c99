package io.unidatum.exchange.runtime.http;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A response, whatever its status.
 *
 * @param path the path of the request.
 * @param headers by their names in lower case.
 */
public record HttpReply<T>(String path, int statusCode, Map<String, String> headers, T body) {
    public Optional<String> header(final String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    <U> HttpReply<U> withBody(final U other) {
        return new HttpReply<>(path, statusCode, headers, other);
    }
}
