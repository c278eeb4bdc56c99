package io.unidatum.exchange.gateway;

import io.unidatum.exchange.gateway.RestClient.Response;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A spot API client. Like real clients, it sends parameters in the query and uses the secret's text as the HMAC key.
 */
public final class SpotApiClient {
    private final RestClient rest;
    private final long apiKeyId;

    public SpotApiClient(final int port, final long apiKeyId) {
        this.rest = new RestClient(port).with("X-MBX-APIKEY", Long.toString(apiKeyId));
        this.apiKeyId = apiKeyId;
    }

    /** An order's parameters as most clients send them. */
    public static String limit(final String side, final String quantity, final String price, final String more) {
        return limit("DECUSD", side, quantity, price, more);
    }

    public static String limit(
            final String symbol, final String side, final String quantity, final String price, final String more) {
        return "symbol=" + symbol + "&side=" + side + "&type=LIMIT&timeInForce=GTC&quantity=" + quantity + "&price="
                + price + more;
    }

    /** Sends a signed request with all parameters in the query. */
    public Response send(final String method, final String path, final String parameters) {
        return sendAt(System.currentTimeMillis(), method, path, parameters);
    }

    public Response sendAt(final long timeMs, final String method, final String path, final String parameters) {
        return signed(timeMs, method, "/api/v3/" + path, parameters);
    }

    public Response signed(final String method, final String path, final String parameters) {
        return signed(System.currentTimeMillis(), method, path, parameters);
    }

    private Response signed(final long timeMs, final String method, final String path, final String parameters) {
        final String text = (parameters.isEmpty() ? "" : parameters + "&") + "timestamp=" + timeMs;
        return rest.send(method, path + "?" + text + "&signature=" + sign(text), null);
    }

    /** Sends a signed request with parameters in both the query and the body. The signature can follow either. */
    public Response post(final String path, final String query, final String body, final boolean isSignedInBody) {
        final String form = body + "&timestamp=" + System.currentTimeMillis();
        final String signature = "signature=" + sign(query + form);
        return isSignedInBody
                ? rest.post("/api/v3/" + path + "?" + query, form + "&" + signature)
                : rest.post("/api/v3/" + path + "?" + (query.isEmpty() ? "" : query + "&") + signature, form);
    }

    public String sign(final String text) {
        return signature(apiKeyId, text);
    }

    public static String secret(final long apiKeyId) {
        return HexFormat.of().formatHex(new ApiSecrets(Exchange.MASTER_SECRET).secretOf(apiKeyId, 1));
    }

    public static String signature(final long apiKeyId, final String text) {
        return HexFormat.of()
                .formatHex(Hmac.of(
                        secret(apiKeyId).getBytes(StandardCharsets.US_ASCII), text.getBytes(StandardCharsets.UTF_8)));
    }

    public static int code(final Response response) {
        return response.json().path("code").asInt();
    }
}
