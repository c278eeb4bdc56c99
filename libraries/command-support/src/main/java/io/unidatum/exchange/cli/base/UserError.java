package io.unidatum.exchange.cli.base;

/** An error that the user can correct. It is printed without a stack trace, and the command exits with 1. */
public final class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an error with a one-line message that states the problem and how to fix it. */
    public UserError(final String message) {
        super(message, null, false, false);
    }
}
