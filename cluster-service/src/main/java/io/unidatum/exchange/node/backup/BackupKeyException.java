package io.unidatum.exchange.node.backup;

/** Thrown when the key of an encrypted backup is missing or wrong, which says nothing about the backup itself. */
public final class BackupKeyException extends BackupException {
    private static final long serialVersionUID = 1L;

    BackupKeyException(final String message) {
        super(message);
    }
}
