package io.unidatum.exchange.cli.operator.admin;

import io.unidatum.exchange.runtime.postgres.LedgerProgress;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;

/** Waits for the ledger before an action searches it for earlier payments. */
final class LedgerWait {
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(20);

    private LedgerWait() {}

    /**
     * Waits until the ledger has stored the event with a sequence, and returns the sequence that the ledger has
     * reached. Rejects the action if the ledger does not catch up in time.
     */
    static long await(final Connection connection, final long sequence) throws SQLException {
        final long reached = LedgerProgress.await(connection, sequence, CATCH_UP_NS);
        if (reached < sequence) {
            throw Rejects.error(RejectReason.DEPOSIT_NOT_CHECKED);
        }
        return reached;
    }
}
