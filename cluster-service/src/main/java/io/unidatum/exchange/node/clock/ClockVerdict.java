package io.unidatum.exchange.node.clock;

/** A member's assessment of its own system clock. The names appear in its health and metrics. */
public enum ClockVerdict {
    /** The clocks of a majority, which includes this member, agree. */
    CONFIRMED(true),

    /** No majority is known to agree on a time, but the exchange's time or an earlier verdict supports this clock. */
    PLAUSIBLE(true),

    /** Too few members report their clocks, and nothing else supports this one. */
    UNKNOWN(false),

    /** A majority agrees on another time or, if none agrees, another clock is closer to the exchange's time. */
    WRONG(false);

    private final boolean mayLead;

    ClockVerdict(final boolean mayLead) {
        this.mayLead = mayLead;
    }

    public boolean mayLead() {
        return mayLead;
    }
}
