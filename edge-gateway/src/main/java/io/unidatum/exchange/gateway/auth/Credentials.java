package io.unidatum.exchange.gateway.auth;

/**
 * What a request says about who sends it; each is null if it was not given.
 *
 * @param timestamp milliseconds since the epoch, decimal.
 * @param signature 64 hex digits.
 * @param testAccount account to act for in development mode or, with a session, that of the session; decimal.
 * @param address that the client has; a key that is good from some addresses only needs it.
 */
public record Credentials(
        String apiKey, String timestamp, String signature, String testAccount, String session, String address) {
    /** Nothing given. */
    public static final Credentials NONE = new Credentials(null, null, null, null);

    /** What a program says: a decimal timestamp in ms since the epoch, and a signature of 64 hex digits. */
    public Credentials(final String apiKey, final String timestamp, final String signature, final String testAccount) {
        this(apiKey, timestamp, signature, testAccount, null, null);
    }

    public Credentials from(final String clientAddress) {
        return new Credentials(apiKey, timestamp, signature, testAccount, session, clientAddress);
    }

    boolean hasSignature() {
        return apiKey != null || timestamp != null || signature != null;
    }
}
