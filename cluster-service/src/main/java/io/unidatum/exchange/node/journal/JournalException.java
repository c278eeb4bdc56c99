package io.unidatum.exchange.node.journal;

/** Thrown when the event journal cannot be written or resumed correctly. The node stops. */
public final class JournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public JournalException(final String message) {
        super(message);
    }
}
