package io.unidatum.exchange.gateway.fix.session;

import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

/**
 * What a port is for: orders, market data, drop copy. Calls for one client come one after the other, on a thread that
 * serves other clients as well and must not be held up.
 */
public interface FixService {
    /** A client has logged on and can be sent messages; its own follow. */
    void onLogon(FixClient client);

    /** Everything that the client had sent before it logged on is in, also what had to be asked for again. */
    default void onCaughtUp(final FixClient client) {}

    /**
     * A message that is not the session's own business. What it throws is answered with a reject that names the field.
     *
     * @throws FieldNotFound if a field is missing.
     * @throws IncorrectTagValue if a field has a value that cannot be taken.
     * @throws UnsupportedMessageType if this port has no use for it.
     */
    void onMessage(FixClient client, Message message) throws FieldNotFound, IncorrectTagValue, UnsupportedMessageType;

    /** The client is gone, whether it said so or not. Nothing can be sent to it any more. */
    void onLogout(FixClient client);
}
