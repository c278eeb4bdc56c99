package io.unidatum.exchange.ledger.events;

/**
 * Receives every change in the DEC that accounts own, in journal order and before the ledger has committed it. All
 * methods are called on the follower thread, also while the adapter is a standby, and must not block.
 */
public interface DecListener {
    /** Ignores everything. */
    DecListener NONE = new DecListener() {};

    /** Reading starts, or starts again, after this sequence. Later events may have been reported before. */
    default void onStart(final long sequence) {}

    /** Reports a trade in a market whose base or quote asset is DEC. */
    default void onTrade(final DecTrade trade) {}

    /** Reports any other change, such as a deposit. The ledger commits such events without holding them back. */
    default void onBooking(final long sequence, final long account, final long amount) {}

    /** All changes up to this sequence have been reported. The ledger commits only up to such a sequence. */
    default void onComplete(final long sequence) {}
}
