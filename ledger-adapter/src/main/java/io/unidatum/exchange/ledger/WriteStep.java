package io.unidatum.exchange.ledger;

/** The steps of writing a batch, at which tests inject failures. */
public enum WriteStep {
    /** Nothing has been sent, unless the batch's new orders and trades were copied ahead. */
    BEFORE_POSITION,
    /** The position has been moved in the open transaction. */
    BEFORE_ROWS,
    /** Reference data and orders have been sent. */
    AFTER_ORDERS,
    /** Trades and ledger entries have been sent. */
    AFTER_LEDGER,
    /** All rows have been sent. */
    BEFORE_COMMIT,
    /** PostgreSQL has confirmed the commit, but the writer has not yet published it. */
    AFTER_COMMIT;

    /** Notified at each step, before the writer continues. */
    @FunctionalInterface
    public interface Listener {
        /** A listener that does nothing. */
        Listener NONE = step -> {};

        /**
         * Called when a step is reached.
         *
         * @throws java.sql.SQLException to simulate a connection that breaks here.
         */
        void reached(WriteStep step) throws java.sql.SQLException;
    }
}
