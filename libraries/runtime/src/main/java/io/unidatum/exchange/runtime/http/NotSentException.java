package io.unidatum.exchange.runtime.http;

import java.io.IOException;

/** There was no connection, so the server has not seen the request and another one may be tried. */
public final class NotSentException extends IOException {
    private static final long serialVersionUID = 1L;

    public NotSentException(final Throwable cause) {
        super(cause.getMessage(), cause);
    }
}
