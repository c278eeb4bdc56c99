package io.unidatum.exchange.vault;

/** Thrown when the vault refuses to sign. The message gives the reason. */
final class SigningRefusal extends Exception {
    private static final long serialVersionUID = 1L;

    SigningRefusal(final String message) {
        super(message);
    }
}
