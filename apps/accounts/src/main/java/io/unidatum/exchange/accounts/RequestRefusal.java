package io.unidatum.exchange.accounts;

import io.unidatum.exchange.sbe.order.RejectReason;

/** Rejects a request with an HTTP status and an error code. This is an expected outcome, so it has no stack trace. */
public final class RequestRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    /** Creates a refusal. The message is shown to the user and should explain what to do. */
    public RequestRefusal(final int status, final String code, final String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static RequestRefusal invalid(final String field, final String message) {
        return new RequestRefusal(400, "INVALID_" + field.toUpperCase(java.util.Locale.ROOT), message);
    }

    /** The HTTP status, 4xx or 5xx. */
    public int status() {
        return status;
    }

    /** The stable, machine-readable error code. */
    public String code() {
        return code;
    }

    /** Whether this passes on the cluster's rejection for the given reason. */
    boolean isFor(final RejectReason reason) {
        return code.equals(reason.name());
    }
}
