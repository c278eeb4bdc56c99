package io.unidatum.exchange.gateway.api;

/**
 * Carries an {@link ApiError} to the code that sends the response. It has no stack trace, because it is an expected
 * outcome.
 */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient ApiError error;

    public ApiException(final ApiError error) {
        super(error.code() + ": " + error.message(), null, false, false);
        this.error = error;
    }

    public ApiException(final int status, final String code, final String message) {
        this(new ApiError(status, code, message));
    }

    public ApiError error() {
        return error;
    }
}
