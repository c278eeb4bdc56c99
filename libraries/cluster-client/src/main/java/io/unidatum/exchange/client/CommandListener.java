package io.unidatum.exchange.client;

import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;

/**
 * Receives the result of one command. Exactly one method is called, once, on the client's thread. It must not block or
 * throw.
 */
public interface CommandListener {
    /** Called when the command was committed or rejected. The decoder is valid only during the call. */
    void onOutcome(CommandOutcomeDecoder outcome);

    /** Called when no definitive response arrived in time. */
    void onFailure(CommandFailure failure);

    /** How the cluster is to recognise copies of the command. It is asked once, when the command is submitted. */
    default CommandIdentity identity() {
        return CommandIdentity.REQUEST_ID;
    }
}
