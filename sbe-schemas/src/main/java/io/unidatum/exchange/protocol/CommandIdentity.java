package io.unidatum.exchange.protocol;

/** How the cluster recognises another copy of a command that a gateway sends. */
public enum CommandIdentity {
    /** A client has chosen the request id and may repeat it at any gateway, so the request store remembers it. */
    REQUEST_ID,

    /**
     * Only this gateway can repeat the command, so its number in the group suffices and replaces its request id. A
     * command that is sent outside a group keeps its request id, which must be unique.
     */
    GATEWAY_NUMBER,

    /** The request id is the epoch and number of the account's own sender. Such a command needs a group. */
    CLIENT_NUMBER
}
