package io.unidatum.exchange.protocol;

/** Special values of a command's validUntil. */
public final class ValidUntil {
    /**
     * Asks for the remembered outcome of a request without ever executing it. If there is none, and always before
     * encoding version 9, the command is rejected as EXPIRED_COMMAND.
     */
    public static final long REPLAY_ONLY = -2;

    private ValidUntil() {}
}
