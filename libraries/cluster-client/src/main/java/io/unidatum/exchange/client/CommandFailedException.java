package io.unidatum.exchange.client;

/** Thrown when a command has no outcome in time. {@link #failure()} indicates whether it may have been executed. */
public final class CommandFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final CommandFailure failure;

    public CommandFailedException(final CommandFailure failure) {
        super(
                switch (failure) {
                    case UNAVAILABLE -> "no session with the cluster: the command was not sent";
                    case IN_DOUBT ->
                        "the command was sent, but there was no response in time: it may have been executed";
                    case BACK_PRESSURED -> "the cluster is overloaded: the command was not sent";
                });
        this.failure = failure;
    }

    public CommandFailure failure() {
        return failure;
    }
}
