package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;

/**
 * The kind of a run, and its access to PostgreSQL.
 *
 * @param isFull whether checkpoints are ignored.
 * @param reading the database for reads. It is not fenced, so that a slow query does not delay another adapter's
 *     promotion.
 * @param writing the database for writes, or null if the run is read-only.
 */
record RunScope(boolean isFull, Database reading, Database writing, SliceSize size) {
    /**
     * Planner settings for slice queries. Bitmap scans are disabled because they cannot stop early at a LIMIT, JIT
     * because compiling takes longer than the query, and generic plans because they ignore the slice's size.
     */
    private static final String PLANNER =
            "SET LOCAL enable_bitmapscan = off; SET LOCAL jit = off; SET LOCAL plan_cache_mode = force_custom_plan";

    boolean isReadOnly() {
        return writing == null;
    }

    /** Reads from one snapshot, using only index scans. */
    <T> T read(final Database.Work<T> work) throws SQLException {
        return reading.byIndex(connection -> {
            Sql.execute(connection, PLANNER);
            return work.run(connection);
        });
    }

    /** Stores checkpoints or progress, unless the run is read-only. */
    void write(final Database.Change change) throws SQLException {
        if (writing != null) {
            writing.change(change);
        }
    }
}
