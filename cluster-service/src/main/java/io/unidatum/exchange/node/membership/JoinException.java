package io.unidatum.exchange.node.membership;

/** Thrown when a node cannot join the cluster without an operator. The one-line message includes the remedy. */
final class JoinException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    JoinException(final String message) {
        super(message);
    }
}
