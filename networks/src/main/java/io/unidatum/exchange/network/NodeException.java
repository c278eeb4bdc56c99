package io.unidatum.exchange.network;

import java.io.IOException;

/** A node did not answer, or not what is needed: to be tried again later. The message never has a secret. */
public final class NodeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean refusal;

    public NodeException(final String message) {
        this(message, false);
    }

    /** It is a refusal if the network would never do what was asked for, so that asking again is of no use. */
    public NodeException(final String message, final boolean refusal) {
        super(message);
        this.refusal = refusal;
    }

    public NodeException(final String message, final Throwable cause) {
        super(message, cause);
        refusal = false;
    }

    /** Whether the network would never do what was asked for. */
    public boolean isRefusal() {
        return refusal;
    }
}
