package io.unidatum.exchange.webhooks;

/** A failed delivery. The customer reads the message, so it says nothing about the sender's own network. */
final class Undelivered extends Exception {
    private static final long serialVersionUID = 1L;

    /** Of the response; 0 if there was none. */
    final int status;

    /** How long the server asked the sender to wait; 0 if it did not. */
    final long retryAfterS;

    Undelivered(final String message) {
        this(message, 0, 0);
    }

    Undelivered(final String message, final int status, final long retryAfterS) {
        super(message, null, false, false);
        this.status = status;
        this.retryAfterS = retryAfterS;
    }
}
