package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.client.view.ApiKeyView;

/**
 * The authenticated identity of a request. Immutable, provided that the array is not modified.
 *
 * @param key the API key as of authentication; null for a test account without credentials.
 * @param signature the request's 32-byte signature; null without credentials.
 */
public record Caller(long account, ApiKeyView key, byte[] signature) {
    /** Creates a caller for a development test account, with all permissions. */
    public static Caller ofTestAccount(final long account) {
        return new Caller(account, null, null);
    }

    /** Creates a caller with the permissions of the API key that produced the 32-byte signature. */
    public static Caller ofKey(final ApiKeyView key, final byte[] signature) {
        return new Caller(key.account(), key, signature);
    }

    /** Returns this caller with another signature, and therefore another request id. */
    public Caller with(final byte[] otherSignature) {
        return new Caller(account, key, otherSignature);
    }

    /** Returns a caller that acts on a sub-account with the master's key. */
    public Caller actingFor(final long subAccount) {
        return new Caller(subAccount, key, signature);
    }

    /** The id of the API key that signed the request; 0 for a test account's request without credentials. */
    public long apiKeyId() {
        return key == null ? 0 : key.apiKeyId();
    }

    /** Whether the caller may read orders, balances and private streams. */
    public boolean mayRead() {
        return key == null || key.mayRead();
    }

    /** Whether the caller may place, amend and cancel orders. */
    public boolean mayTrade() {
        return key == null || key.mayTrade();
    }

    /** Whether the caller may request withdrawals. */
    public boolean mayWithdraw() {
        return key == null || key.mayWithdraw();
    }

    public boolean isSigned() {
        return signature != null;
    }
}
