package io.unidatum.exchange.runtime.http;

import java.io.IOException;

/** A response body exceeded the caller's size limit. */
public final class ResponseTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    ResponseTooLargeException(final long maxBytes) {
        super("the response is longer than " + maxBytes + " bytes");
    }
}
