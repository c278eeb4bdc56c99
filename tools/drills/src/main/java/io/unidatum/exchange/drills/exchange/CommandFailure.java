package io.unidatum.exchange.drills.exchange;

/** A command of the exchange has ended with an unexpected exit code, as opposed to not ending at all. */
public final class CommandFailure extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    CommandFailure(final String command, final int exitCode, final String output) {
        super(command + " ended with " + exitCode + ": " + output);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
