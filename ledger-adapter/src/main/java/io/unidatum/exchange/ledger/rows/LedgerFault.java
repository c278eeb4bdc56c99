package io.unidatum.exchange.ledger.rows;

/** A fatal error: continuing would corrupt the ledger. The message explains how to recover. */
public final class LedgerFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LedgerFault(final String message) {
        super(message);
    }

    public LedgerFault(final String message, final Throwable cause) {
        super(message, cause);
    }
}
