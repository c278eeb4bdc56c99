package io.unidatum.exchange.ledger.archive;

/** A reason why archiving or restoring cannot continue, worded for the operator. Repeating the operation is safe. */
public final class ArchiveException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ArchiveException(final String message) {
        super(message);
    }
}
