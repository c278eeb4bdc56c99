package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.client.view.ApiKeyView;

/**
 * Whom a request acts for. Immutable but for the array, which nobody changes.
 *
 * @param key that signed it, as it was then; null for a test account's request without credentials.
 * @param signature the 32 bytes that signed it, null without credentials.
 */
public record Caller(long account, ApiKeyView key, byte[] signature) {
    /** A test account of the development mode, which may do everything. */
    public static Caller ofTestAccount(final long account) {
        return new Caller(account, null, null);
    }

    /** Who made a signature of 32 bytes with an API key, and may do what the key may. */
    public static Caller ofKey(final ApiKeyView key, final byte[] signature) {
        return new Caller(key.account(), key, signature);
    }

    /** The same caller with another request, which has an id of its own by this signature. */
    public Caller with(final byte[] otherSignature) {
        return new Caller(account, key, otherSignature);
    }

    /** A master, with its own key, as one of its sub-accounts. */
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

    /** Whether the caller may ask for withdrawals. */
    public boolean mayWithdraw() {
        return key == null || key.mayWithdraw();
    }

    public boolean isSigned() {
        return signature != null;
    }
}
