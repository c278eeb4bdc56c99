package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Digits;

/**
 * The accounts that can be used without credentials in development mode. Immutable.
 *
 * @param enabled true only in development mode.
 * @param first the lowest account id, which is also the default account.
 */
public record TestAccounts(boolean enabled, long first, int count) {
    /**
     * Returns the caller of a request without credentials.
     *
     * @param named the decimal account id, or null for the default.
     * @throws io.unidatum.exchange.gateway.api.ApiException MISSING_CREDENTIALS outside the development mode,
     *     NOT_A_TEST_ACCOUNT for another account.
     */
    public Caller caller(final String named) {
        if (!enabled) {
            throw ApiError.unauthenticated(
                    "MISSING_CREDENTIALS",
                    "this needs an API key: send X-API-Key, X-Timestamp and X-Signature, see "
                            + "/docs/rest-api#authentication");
        }
        if (named == null) {
            return Caller.ofTestAccount(first);
        }
        final long account = Digits.parse(named, 18);
        if (account < first || account >= first + count) {
            throw ApiError.forbidden(
                    "NOT_A_TEST_ACCOUNT",
                    "test accounts are " + first + " to " + (first + count - 1) + ": use one of them");
        }
        return Caller.ofTestAccount(account);
    }
}
