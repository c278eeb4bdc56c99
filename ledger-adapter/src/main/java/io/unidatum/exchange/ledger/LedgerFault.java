package io.unidatum.exchange.ledger;

/** What stops the adapter for good: going on would make the books wrong. The message says what to do. */
public final class LedgerFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LedgerFault(final String message) {
        super(message);
    }

    public LedgerFault(final String message, final Throwable cause) {
        super(message, cause);
    }
}
