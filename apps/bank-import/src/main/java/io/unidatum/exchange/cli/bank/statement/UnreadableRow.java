package io.unidatum.exchange.cli.bank.statement;

/** Says why one row cannot be credited. The other rows are not affected. */
final class UnreadableRow extends Exception {
    private static final long serialVersionUID = 1L;

    UnreadableRow(final String reason) {
        super(reason, null, false, false);
    }
}
