package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Adds checkpoints of the accounts' totals, oldest first. Any number of processes may do so at once, and none of them
 * blocks the ledger's writer. The connection must be in auto-commit mode, so that each step is a short transaction.
 * Stateless.
 */
final class BalanceCheckpoints {
    /** The average number of an account's trades and payments between two of its checkpoints. */
    static final int SPACING = 1_000;

    private static final int EVENTS_PER_STEP = 10;

    private BalanceCheckpoints() {}

    /** Adds all that are due. */
    static void catchUp(final Connection connection) throws SQLException {
        boolean isCurrent = false;
        while (!isCurrent) {
            isCurrent = step(connection);
        }
    }

    /** Adds a few, and returns whether none is left. */
    static boolean step(final Connection connection) throws SQLException {
        return Sql.is(connection, "SELECT add_balance_checkpoints(?, ?)", SPACING, EVENTS_PER_STEP);
    }
}
