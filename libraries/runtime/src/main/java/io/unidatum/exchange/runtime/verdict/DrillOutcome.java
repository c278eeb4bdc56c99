package io.unidatum.exchange.runtime.verdict;

/** The outcome of a drill or of one check, from the best to the worst. */
public enum DrillOutcome {
    PASSED("ok", 0),
    /** No violation was found, but a check could not be completed. */
    UNKNOWN("UNKNOWN", 3),
    FAILED("FAILED", 1);

    private final String label;
    private final int exitCode;

    DrillOutcome(final String label, final int exitCode) {
        this.label = label;
        this.exitCode = exitCode;
    }

    public String label() {
        return label;
    }

    public int exitCode() {
        return exitCode;
    }

    /** Returns the worse of two outcomes. */
    public DrillOutcome and(final DrillOutcome other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
