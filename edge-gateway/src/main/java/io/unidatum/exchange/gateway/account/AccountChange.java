package io.unidatum.exchange.gateway.account;

/** Something that happened to an account. Immutable. */
public sealed interface AccountChange permits Execution, Funding {
    /** The global sequence of the change's event in the journal. */
    long sequence();

    /**
     * Its place among all changes of all accounts, from which {@link Executions} go on. No other change has the same
     * one: both sides of a trade are one event of the journal, and two changes.
     *
     * @return above 0, growing with the journal; not a sequence.
     */
    default long position() {
        return positionBehind(sequence());
    }

    /** The position behind all changes that an event caused. */
    static long positionBehind(final long sequence) {
        return 2 * sequence + 1;
    }

    /** The global sequence of the last event of which nothing lies behind a position. */
    static long sequenceBefore(final long position) {
        return (position - 1) >> 1;
    }
}
