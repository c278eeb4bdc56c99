package io.unidatum.exchange.runtime.http;

import java.io.IOException;

/** Thrown when no connection could be made. The server has not seen the request, so it is safe to retry. */
public final class NotSentException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotSentException(final Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
