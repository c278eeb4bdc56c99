package io.unidatum.exchange.protocol;

/** Special values of a command's validUntil. */
public final class ValidUntil {
    /**
     * Requests the stored outcome of an earlier request, without ever executing the command. The command is rejected as
     * EXPIRED_COMMAND if no outcome is stored, or if the encoding version is below 9.
     */
    public static final long REPLAY_ONLY = -2;

    private ValidUntil() {}
}
