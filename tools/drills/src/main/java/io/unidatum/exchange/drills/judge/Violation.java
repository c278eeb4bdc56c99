package io.unidatum.exchange.drills.judge;

/**
 * A violated guarantee.
 *
 * @param text a description that identifies the request, order and sequence.
 */
public record Violation(Kind kind, String text) {
    /** The guarantees that are checked. Each is one line of the verdict. */
    public enum Kind {
        /** An acknowledged write is missing from the journal. */
        LOST("everything acknowledged is in the journal"),
        /** One request, order id or trade id took effect twice. */
        DOUBLED("nothing took effect twice"),
        /** A request that was refused is in the journal. */
        REFUSED_TOOK_EFFECT("nothing that was refused took effect"),
        /** An order traded or changed after it was closed. */
        RESURRECTED("no order traded or changed after its end"),
        /** A response disagrees with the journal. */
        WRONG_ANSWER("every response to a write matches the journal"),
        /** The reason for a rejection did not hold at any time between request and response. */
        WRONG_REFUSAL("every rejection had a valid reason"),
        /** The journal order contradicts the real-time order of two requests. */
        OUT_OF_ORDER("the journal order agrees with real time"),
        /** A read returned a state older than its guaranteed minimum sequence. */
        STALE_READ("no read is older than promised"),
        /** A read reflects a write that was sent after the read completed. */
        FUTURE_READ("no read reflects a later write"),
        /** A read returned a state that never existed. */
        WRONG_READ("every read shows the account as it was at its sequence"),
        /** Quantities or balances do not add up. */
        NOT_CONSERVED("quantities add up and money is conserved");

        private final String promise;

        Kind(final String promise) {
            this.promise = promise;
        }

        /** Returns the statement of the guarantee. */
        public String promise() {
            return promise;
        }
    }
}
