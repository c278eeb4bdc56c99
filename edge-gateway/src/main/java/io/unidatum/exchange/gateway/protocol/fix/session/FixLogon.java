package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.Caller;
import quickfix.Message;

/** An authenticated Logon. Thread safe. */
public interface FixLogon {
    /** Returns the authenticated account and its API key. */
    Caller caller();

    /** Returns the client's Logon message, which must not be modified. */
    Message logon();

    /**
     * Authenticates an additional API key as if the client had logged on with it.
     *
     * @param apiKey the key, in the format of Username (553).
     * @param signature this key's signature of the Logon; null for a test account.
     * @throws io.unidatum.exchange.gateway.api.ApiException 401 if it is not valid.
     */
    Caller prove(String apiKey, String signature);
}
