package io.unidatum.exchange.drills.journal;

/** An internal inconsistency in a journal. */
public record Contradiction(Kind kind, String text) {
    /** The kinds of inconsistency. */
    public enum Kind {
        /** An order id or trade id was used twice. */
        DOUBLED,
        /** An order traded or changed after it was closed. */
        RESURRECTED,
        /** Quantities do not add up, or an event refers to an unknown order. */
        WRONG
    }
}
