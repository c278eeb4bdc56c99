package io.unidatum.exchange.webhooks;

/** A failed delivery. The message is shown to the customer, so it must not reveal details of the sender's network. */
final class DeliveryException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The HTTP status of the response, or 0 if there was none. */
    final int status;

    /** The Retry-After delay in seconds, or 0 if the response had none. */
    final long retryAfterS;

    DeliveryException(final String message) {
        this(message, 0, 0);
    }

    DeliveryException(final String message, final int status, final long retryAfterS) {
        super(message, null, false, false);
        this.status = status;
        this.retryAfterS = retryAfterS;
    }
}
