package io.unidatum.exchange.benchmarks.runner;

/** Says why builds cannot be measured or compared. The message is all that the user needs. */
public final class ComparisonException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    ComparisonException(final String message) {
        super(message);
    }
}
