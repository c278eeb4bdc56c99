package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * A REST request on behalf of a test account.
 *
 * @param account the test account, or 0 for an anonymous request.
 * @param body the JSON body, or null.
 * @param idempotencyKey the key that makes retries safe, or null.
 */
public record RestRequest(String method, String path, long account, JsonNode body, String idempotencyKey) {
    /** Creates a GET request; account 0 makes it anonymous. */
    public static RestRequest get(final String path, final long account) {
        return new RestRequest("GET", path, account, null, null);
    }

    /** URL-encodes the value of a query parameter. */
    public static String escape(final String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Converts a symbol to its form in a URL path: DEC/USD becomes DEC-USD. */
    public static String pathOf(final String symbol) {
        return symbol.replace('/', '-');
    }
}
