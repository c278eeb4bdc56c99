package io.unidatum.exchange.node.archive;

/** Thrown to stop a node that could continue only by discarding commands that it has already executed. */
public final class ExecutedHistoryException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    public ExecutedHistoryException(final String reason) {
        super("this node refuses to discard what it has executed: " + reason);
    }
}
