package io.unidatum.exchange.decoin.node;

/** The result of posting a transfer. The detail is for display and is never parsed. */
public record PostOutcome(Kind kind, String detail) {
    /** The state of the transfer after the post. */
    public enum Kind {
        /** The node accepted the transfer. */
        ACCEPTED,
        /** The node rejected the post, but may have the transfer from an earlier one. */
        REFUSED,
        /** The request did not reach the node. */
        NOT_SENT,
        /** The transfer may have arrived, and must be looked up by id before it is posted again. */
        IN_DOUBT
    }
}
