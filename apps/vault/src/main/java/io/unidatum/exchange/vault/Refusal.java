package io.unidatum.exchange.vault;

/** Thrown when the vault refuses to sign. The message gives the reason. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    Refusal(final String message) {
        super(message);
    }
}
