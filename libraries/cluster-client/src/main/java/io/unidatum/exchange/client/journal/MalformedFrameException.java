package io.unidatum.exchange.client.journal;

/** Thrown when a journal frame or snapshot message is invalid. */
final class MalformedFrameException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedFrameException(final String message) {
        super(message);
    }
}
