package io.unidatum.exchange.node.backup;

/** Thrown when a backup cannot be made, read or restored. The one-line message is meant for the operator. */
public sealed class BackupException extends RuntimeException permits BackupKeyException {
    private static final long serialVersionUID = 1L;

    BackupException(final String message) {
        super(message);
    }
}
