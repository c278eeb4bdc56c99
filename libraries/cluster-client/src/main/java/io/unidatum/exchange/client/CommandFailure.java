package io.unidatum.exchange.client;

/** The reason that a command has no outcome. */
public enum CommandFailure {
    /** The command was not executed, because there was no cluster session, or no sender for a client's number. */
    UNAVAILABLE,

    /**
     * The command was sent, but no definitive response arrived in time, so it may have been executed. Resending the
     * same bytes before validUntil returns the actual outcome, unless only the gateway's number identified the command.
     * Otherwise look up the order by its client order id.
     */
    IN_DOUBT,

    /** The command was not executed: back pressure kept it from being sent, or it was lost and then passed over. */
    BACK_PRESSURED
}
