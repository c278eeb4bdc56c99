package io.unidatum.exchange.client.binary;

/** Classifies a command that failed without an outcome. */
public enum BinaryFailure {
    /** The command was not executed and never will be. */
    NO_EFFECT,

    /**
     * The command was sent, but no definitive response arrived in time, so it may have been executed. It will not be
     * executed later, so look up its client order id to find out. Do not resubmit it: the exchange may have evicted the
     * request id and would then execute it twice. A cancel also ends in doubt, and at once, if a retry would pass a
     * later command: send a new one.
     *
     * <p>A cancel, mass cancel, empty quote or kill switch that is delayed on its way may still be executed later.
     */
    IN_DOUBT
}
