package io.unidatum.exchange.audit.reconciliation;

import io.unidatum.exchange.ledger.fence.Database;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.SQLException;

/**
 * The kind of a run, and its access to PostgreSQL.
 *
 * @param isFull whether checkpoints are ignored.
 * @param reading unfenced, so that a slow query does not delay another adapter's promotion.
 * @param writing null if the run must not write.
 */
record RunScope(boolean isFull, Database reading, Database writing, SliceSize size) {
    /**
     * A bitmap scan cannot stop at a limit, compiling a slice's query takes longer than running it, and a cached plan
     * does not know how small the slice is.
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
