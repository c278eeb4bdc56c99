package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Counts the table rows and index entries that PostgreSQL reads for an operation. Unlike elapsed time, this measure
 * does not depend on the machine's speed.
 */
public final class RowsRead {
    private static final String COUNT = """
            SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
            WHERE relnamespace <> 'pg_catalog'::regnamespace""";

    private RowsRead() {}

    /** Work on the measured connection. */
    public interface Work {
        void run() throws SQLException;
    }

    /**
     * Runs the work and returns the number of rows and index entries read. It uses a single transaction, because
     * PostgreSQL resets a session's counters between transactions.
     */
    public static long by(final Connection connection, final Work work) throws SQLException {
        connection.setAutoCommit(false);
        try {
            // Disable parallel workers, because their reads are not included in this session's counters.
            Sql.execute(connection, "SET LOCAL max_parallel_workers_per_gather = 0");
            final long before = Sql.number(connection, COUNT);
            work.run();
            return Sql.number(connection, COUNT) - before;
        } finally {
            connection.setAutoCommit(true);
        }
    }
}
