package io.unidatum.exchange.cli.rest;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * A request to the exchange in a test account's name.
 *
 * @param account that acts; 0 for none.
 * @param body or null.
 * @param idempotencyKey under which it may be sent again without a second effect; null for none.
 */
public record RestRequest(String method, String path, long account, JsonNode body, String idempotencyKey) {
    /** A question of an account; 0 for none. */
    public static RestRequest get(final String path, final long account) {
        return new RestRequest("GET", path, account, null, null);
    }

    /** Escapes a value for a query. */
    public static String escape(final String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** A symbol as it stands in a path: DEC/USD becomes DEC-USD. */
    public static String pathOf(final String symbol) {
        return symbol.replace('/', '-');
    }
}
