package io.unidatum.exchange.accounts;

/** What somebody is told who does not get what he asked for. Without a stack: it is an answer, not a fault. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;

    /** Constructs an answer whose message tells people what to do. */
    public Refusal(final int status, final String code, final String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    static Refusal invalid(final String field, final String message) {
        return new Refusal(400, "INVALID_" + field.toUpperCase(java.util.Locale.ROOT), message);
    }

    /** The HTTP status, 4xx or 5xx. */
    public int status() {
        return status;
    }

    /** The stable code by which programs recognise the refusal. */
    public String code() {
        return code;
    }
}
