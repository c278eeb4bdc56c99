package io.unidatum.exchange.devnet;

/** A rejected request, with its HTTP status and {@code detail} text, which may be empty. */
final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int BAD_REQUEST = 400;
    private static final int UNPROCESSABLE = 422;

    private final int status;
    private final String field;

    private RefusedException(final int status, final String field, final String detail) {
        super(detail, null, false, false);
        this.status = status;
        this.field = field;
    }

    static RefusedException refused(final String detail) {
        return new RefusedException(BAD_REQUEST, "", "400: " + detail);
    }

    /**
     * Creates the generic rejection. The real node gives no more specific reason, so clients must not parse the text.
     */
    static RefusedException invalid() {
        return refused("Invalid transaction");
    }

    static RefusedException malformed(final String field, final String detail) {
        return new RefusedException(UNPROCESSABLE, field, detail);
    }

    int status() {
        return status;
    }

    String field() {
        return field;
    }
}
