package io.unidatum.exchange.driver;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A REST request. Nothing is validated, so that tests can send what the gateway must reject. Immutable.
 *
 * @param path the path with its query.
 * @param text the body as it is sent, or null if there is none.
 */
public record RestRequest(String method, String path, List<Header> headers, String text) {
    /** The header that names the account in development mode. */
    public static final String TEST_ACCOUNT = "X-Test-Account";

    /** The header with the client's time, for a request without a signature. Older gateways ignore it. */
    public static final String CLIENT_TIME = "X-Client-Time";

    private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
    private static final String HMAC = "HmacSHA256";

    /** A header of a request. A name may occur more than once. */
    public record Header(String name, String value) {}

    public RestRequest {
        headers = List.copyOf(headers);
    }

    /**
     * Creates a request on behalf of a test account.
     *
     * @param account the test account, or 0 for an anonymous request.
     * @param body the JSON body, or null.
     * @param idempotencyKey the key that makes retries safe, or null.
     */
    public RestRequest(
            final String method,
            final String path,
            final long account,
            final JsonNode body,
            final String idempotencyKey) {
        this(method, path, headersOf(account, body != null, idempotencyKey), body == null ? null : body.toString());
    }

    /** Creates a request without headers. The text may be null. */
    public static RestRequest of(final String method, final String path, final String text) {
        return new RestRequest(method, path, List.of(), text);
    }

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

    /** Returns a copy with one more header. */
    public RestRequest with(final String name, final String value) {
        final List<Header> more = new ArrayList<>(headers);
        more.add(new Header(name, value));
        return new RestRequest(method, path, more, text);
    }

    /** Returns a copy that acts for a test account. */
    public RestRequest as(final long account) {
        return with(TEST_ACCOUNT, Long.toUnsignedString(account));
    }

    /** Returns a copy that declares its body to be JSON. */
    public RestRequest withJsonType() {
        return with("Content-Type", "application/json");
    }

    /** Returns a copy with an idempotency key, or this request if the key is null. */
    public RestRequest withIdempotencyKey(final String key) {
        return key == null ? this : with(IDEMPOTENCY_KEY, key);
    }

    /**
     * Returns a copy that carries the present time, from which the gateway counts the deadline of an order. The time is
     * this machine's, which the tools share with their development exchange. A read is returned as it is.
     */
    public RestRequest stamped() {
        return "GET".equals(method) ? this : with(CLIENT_TIME, Long.toString(System.currentTimeMillis()));
    }

    /** Returns a copy that is signed with an API key. Add the idempotency key first, because it is signed too. */
    public RestRequest signed(final String apiKey, final byte[] secret, final String timestamp) {
        return with("X-API-Key", apiKey)
                .with("X-Timestamp", timestamp)
                .with("X-Signature", signature(secret, timestamp));
    }

    /** Returns the value of {@code X-Signature} for this request. */
    public String signature(final byte[] secret, final String timestamp) {
        final String key = idempotencyKey();
        final String signed = timestamp + "\n" + method + "\n" + path + "\n" + (key == null ? "" : key + "\n")
                + (text == null ? "" : text);
        try {
            final Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret, HMAC));
            return HexFormat.of().formatHex(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException("this JDK has no " + HMAC, ex);
        }
    }

    /** Returns the test account, or 0 if there is none. */
    public long account() {
        final String account = header(TEST_ACCOUNT);
        return account == null ? 0 : Long.parseUnsignedLong(account);
    }

    /** Returns the idempotency key, or null. */
    public String idempotencyKey() {
        return header(IDEMPOTENCY_KEY);
    }

    /** Parses the body as JSON, or returns null if there is none. */
    public JsonNode body() {
        return text == null ? null : RestResponse.parseJson(text.getBytes(StandardCharsets.UTF_8));
    }

    private String header(final String name) {
        for (final Header header : headers) {
            if (header.name().equals(name)) {
                return header.value();
            }
        }
        return null;
    }

    private static List<Header> headersOf(final long account, final boolean hasJson, final String idempotencyKey) {
        final RestRequest empty = of("", "", null);
        final RestRequest keyed = (account == 0 ? empty : empty.as(account)).withIdempotencyKey(idempotencyKey);
        return (hasJson ? keyed.withJsonType() : keyed).headers();
    }
}
