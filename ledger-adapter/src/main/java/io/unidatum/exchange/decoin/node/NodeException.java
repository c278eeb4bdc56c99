package io.unidatum.exchange.decoin.node;

import java.io.IOException;

/** The node returned an unexpected response. The message describes the request and the response. */
public final class NodeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;

    NodeException(final int status, final String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
