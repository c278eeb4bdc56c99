package io.unidatum.exchange.settlement;

import java.sql.SQLException;

/** Work beside the netting windows, in their thread: deposits, sweeps and payouts. */
public interface FundsWork {
    /** Nothing to do. */
    FundsWork NONE = nowMs -> 0;

    /**
     * One step; never blocks on the node or the cluster.
     *
     * @throws SQLException if it is not known what was committed: the session is over, records are loaded again.
     */
    int doWork(long nowMs) throws SQLException;

    /** Makes the work of a session. */
    @FunctionalInterface
    interface Factory {
        FundsWork create(TransferService transfers);
    }
}
