package io.unidatum.exchange.client;

/** The reason that a command has no outcome. */
public enum CommandFailure {
    /** The command was never sent because there was no cluster session. It was not executed. */
    UNAVAILABLE,

    /**
     * The command was sent, but no definitive response arrived in time, so it may have been executed. Resending the
     * same bytes before validUntil returns the actual outcome; after that, look up the order by its client order id.
     */
    IN_DOUBT,

    /** The command was never sent because of back pressure. It was not executed. */
    BACK_PRESSURED
}
