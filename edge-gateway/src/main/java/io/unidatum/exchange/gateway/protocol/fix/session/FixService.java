package io.unidatum.exchange.gateway.protocol.fix.session;

import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.UnsupportedMessageType;

/**
 * The application behind a FIX port: order entry, market data or drop copy. Callbacks for a client are serialised on a
 * shared event loop and must not block.
 */
public interface FixService {
    /**
     * Validates the fields of a Logon that are specific to this service, before the Logon has any effect.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException to refuse it.
     */
    default void check(final FixLogon logon) {}

    /** Called after logon, before the client's first application message. Messages can now be sent. */
    void onLogon(FixClient client);

    /** Called once the client has resent all messages from before its logon, or the wait for them has timed out. */
    default void onCaughtUp(final FixClient client) {}

    /** Called several times a second, also shortly before logon and after logout. */
    default void onTick(final FixClient client) {}

    /**
     * Handles an application message. An exception produces a reject that names the field.
     *
     * @throws FieldNotFound if a field is missing.
     * @throws IncorrectTagValue if a field has an invalid value.
     * @throws UnsupportedMessageType if this port does not support the message type.
     */
    void onMessage(FixClient client, Message message) throws FieldNotFound, IncorrectTagValue, UnsupportedMessageType;

    /** Called when the client has logged out or disconnected. Nothing can be sent, but cancels may still arrive. */
    void onLogout(FixClient client);

    /** The last callback for a client. */
    default void onClosed(final FixClient client) {}
}
