package io.unidatum.exchange.gateway.core.account;

/** An order or funding event of an account. Immutable. */
public sealed interface AccountChange permits Execution, Funding {
    /** The global sequence of the change's event in the journal. */
    long sequence();

    /**
     * Returns this change's unique position among the changes of all accounts, from which {@link Executions} can
     * resume. A sequence would not be unique, because a trade is one journal event but two changes.
     *
     * @return a positive value that increases with the journal.
     */
    default long position() {
        return positionAfter(sequence());
    }

    /** Returns the highest position that a change caused by the given event can have. */
    static long positionAfter(final long sequence) {
        return 2 * sequence + 1;
    }

    /** Returns the sequence of the last event whose changes are all at or before the given position. */
    static long sequenceBefore(final long position) {
        return (position - 1) >> 1;
    }
}
