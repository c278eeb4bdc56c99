package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Makes the stored one-second candles follow the trades in the database. It adds the trades that an earlier release has
 * written or that have been restored, and removes the seconds of archived periods. Any number of processes may do so at
 * once. Stateless.
 */
final class SecondCandles {
    private static final int TRADES_PER_STEP = 20_000;

    private SecondCandles() {}

    /** Takes at least one step, and begins none after the time limit. The connection must be in auto-commit mode. */
    static void catchUp(final Connection connection, final Duration limit) throws SQLException {
        final long startNs = System.nanoTime();
        boolean isCurrent;
        do {
            isCurrent = Sql.is(connection, "SELECT sum_up_seconds(?)", TRADES_PER_STEP);
        } while (!isCurrent && System.nanoTime() - startNs < limit.toNanos());
    }
}
