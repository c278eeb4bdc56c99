package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Identifies callers by API key, browser session or test account. The protocol decides what a signature covers. Thread
 * safe.
 */
public final class Authenticator {
    /**
     * How long the signature of a cancel is accepted. Its replay reveals an order's state and uses up the account's
     * limit on cancels. It can also end the orders that were accepted up to its cut-off.
     */
    public static final long LATE_CANCEL_MS = 10 * 60_000;

    private final KeyCheck keys;
    private final TestAccounts testAccounts;
    private final LongSupplier clockMs;
    private final SessionTokens sessions;
    private boolean isBehindProxy;
    private TrustedProxies proxies = TrustedProxies.ANY_PEER;

    /** Creates an authenticator. {@code clockMs} returns milliseconds since the epoch. */
    public Authenticator(final KeyCheck keys, final TestAccounts testAccounts, final LongSupplier clockMs) {
        this.keys = keys;
        this.testAccounts = testAccounts;
        this.clockMs = clockMs;
        this.sessions = new SessionTokens(keys);
    }

    /** Sets whether HTTP arrives through a proxy, and which to trust. Must be called before the first request. */
    public Authenticator behindProxy(final boolean value, final TrustedProxies trusted) {
        isBehindProxy = value;
        proxies = trusted;
        return this;
    }

    /** Whether an HTTP connection from this address is a trusted proxy's, which forwards client addresses. */
    public boolean isProxy(final String peer) {
        return isBehindProxy && proxies.trustsPeer(peer);
    }

    public TrustedProxies proxies() {
        return proxies;
    }

    public KeyCheck keys() {
        return keys;
    }

    public TestAccounts testAccounts() {
        return testAccounts;
    }

    /** Returns the verifier of browser sessions. */
    public SessionTokens sessions() {
        return sessions;
    }

    /** Whether test accounts can be used without credentials. */
    public boolean isDevelopmentMode() {
        return testAccounts.enabled();
    }

    /** The time against which timestamps are checked, in milliseconds since the epoch. */
    public long nowMs() {
        return clockMs.getAsLong();
    }

    /**
     * Returns the caller for credentials without a signature: that of a browser session, or else a test account.
     *
     * @throws ApiException SESSION_ENDED, OTHER_SESSION or STARTING for a session; otherwise as
     *     {@link TestAccounts#caller} does.
     */
    public Caller unsignedCaller(final Credentials credentials) {
        return credentials.session() == null
                ? testAccounts.caller(credentials.testAccount())
                : sessions.caller(credentials.session(), credentials.testAccount());
    }

    /**
     * Checks an API key, the signature and the client's address, in that order.
     *
     * @param signature null if it is malformed.
     * @param isSignedBy tests the signature against a candidate secret.
     * @return null if the signature is malformed or wrong.
     * @throws ApiException INVALID_API_KEY (STARTING while the keys are loading) or ADDRESS_NOT_ALLOWED.
     */
    public Caller signedCaller(
            final long apiKeyId, final String address, final byte[] signature, final Predicate<byte[]> isSignedBy) {
        final ApiKeyView key = keys.find(apiKeyId);
        if (key == null) {
            throw refusedKey("INVALID_API_KEY", "this API key does not exist or is disabled");
        }
        if (signature == null || !keys.isSigned(key, isSignedBy)) {
            return null;
        }
        if (!keys.isAllowedFrom(key, address)) {
            throw ApiError.forbidden(
                    "ADDRESS_NOT_ALLOWED",
                    "this API key cannot be used from " + address + ", only from the addresses that it allows");
        }
        return Caller.ofKey(key, signature);
    }

    /**
     * Returns the browser session by which {@link #unsignedCaller} accepts these credentials; null if they are those of
     * an API key or a test account.
     *
     * @throws ApiException SESSION_ENDED if the session has ended.
     */
    public SessionTokens.Session sessionOf(final Credentials credentials) {
        return credentials.hasSignature() || credentials.session() == null
                ? null
                : sessions.require(credentials.session());
    }

    /**
     * Returns false if the caller's key has expired or been revoked, rotated or otherwise changed since authentication.
     */
    public boolean isUnchanged(final Caller caller) {
        return keys.isUnchanged(caller);
    }

    /**
     * Returns STARTING instead of the given error while the keys are loading, because the key may have been created,
     * enabled or rotated in the meantime.
     */
    public ApiException refusedKey(final String code, final String message) {
        return keys.isComplete()
                ? ApiError.unauthenticated(code, message)
                : ApiError.unavailable(
                        "STARTING",
                        "the gateway is still starting and does not know all API keys yet: try again in a moment");
    }
}
