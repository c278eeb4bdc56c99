package io.unidatum.exchange.decoin;

import java.sql.SQLException;

/** Updates records that are older than the chain. Runs at an operator's request while settlement is stopped. */
@FunctionalInterface
public interface Recovery {
    /** An implementation that reports recovery as unsupported. */
    Recovery NONE =
            (context, shouldAdopt) -> "this ledger adapter cannot adopt transfers from the chain: start a newer one";

    /**
     * Finds and records the on-chain transfers that the records lack. May block on the node.
     *
     * @param shouldAdopt false to list the transfers without adopting them.
     * @return null if the records were updated and settlement can resume, or else the reason why it stays stopped.
     * @throws SQLException if the transaction fails.
     */
    String run(RecoveryContext context, boolean shouldAdopt) throws SQLException;
}
