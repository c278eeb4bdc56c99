package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;

/**
 * The accounts that anybody may act for in development mode. Immutable.
 *
 * @param enabled false outside the development mode: there are none then.
 * @param first of the accounts, the one that a request acts for if it names none.
 */
public record TestAccounts(boolean enabled, long first, int count) {
    /**
     * Whom a request without credentials acts for.
     *
     * @param named account, decimal; null if none was named.
     * @throws io.unidatum.exchange.gateway.api.ApiException 401 outside the development mode, 403 for another account.
     */
    public Caller caller(final String named) {
        if (!enabled) {
            throw new ApiException(
                    401,
                    "MISSING_CREDENTIALS",
                    "this needs an API key: send X-API-Key, X-Timestamp and X-Signature, see "
                            + "/docs/rest-api#authentication");
        }
        if (named == null) {
            return Caller.ofTestAccount(first);
        }
        final long account = Digits.parse(named, 18);
        if (account < first || account >= first + count) {
            throw new ApiException(
                    403,
                    "NOT_A_TEST_ACCOUNT",
                    "test accounts are " + first + " to " + (first + count - 1) + ": use one of them");
        }
        return Caller.ofTestAccount(account);
    }
}
