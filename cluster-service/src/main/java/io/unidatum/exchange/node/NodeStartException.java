package io.unidatum.exchange.node;

/** Thrown when a node cannot start. The one-line message is meant for the operator and includes the remedy. */
public final class NodeStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception; the cause may be null. */
    public NodeStartException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
