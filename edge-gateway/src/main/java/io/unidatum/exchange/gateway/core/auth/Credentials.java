package io.unidatum.exchange.gateway.core.auth;

/**
 * The unverified credentials of a request. Absent values are null.
 *
 * @param timestamp milliseconds since the epoch, decimal.
 * @param signature 64 hex digits.
 * @param testAccount the decimal id of a test account or, with a session, of the session's account.
 * @param address the client's IP address, needed for keys with an allowlist.
 */
public record Credentials(
        String apiKey, String timestamp, String signature, String testAccount, String session, String address) {
    public static final Credentials NONE = new Credentials(null, null, null, null);

    /** Creates credentials without a browser session or client address. */
    public Credentials(final String apiKey, final String timestamp, final String signature, final String testAccount) {
        this(apiKey, timestamp, signature, testAccount, null, null);
    }

    public Credentials from(final String clientAddress) {
        return new Credentials(apiKey, timestamp, signature, testAccount, session, clientAddress);
    }

    /** Whether any part of a signed request is present. */
    public boolean hasSignature() {
        return apiKey != null || timestamp != null || signature != null;
    }
}
