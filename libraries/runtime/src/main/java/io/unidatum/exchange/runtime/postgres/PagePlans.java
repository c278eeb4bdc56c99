package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Planner settings that keep the cost of a page independent of the history behind it.
 *
 * <p>For an average account it is cheapest to fetch all rows and sort them, but the same plan reads millions for a busy
 * one. With these settings PostgreSQL takes any index that provides the ORDER BY, and stops at the LIMIT. Use them only
 * for queries whose order is provided by the intended index or by none.
 */
public final class PagePlans {
    /** Applies the settings to a session. Disabled steps inflate a plan's cost, which would trigger JIT compilation. */
    public static final String SETTINGS = "SET plan_cache_mode = force_custom_plan; SET enable_bitmapscan = off;"
            + " SET enable_sort = off; SET enable_incremental_sort = off; SET jit = off";

    private PagePlans() {}

    /** Queries that read pages. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Runs the queries. */
        T read() throws SQLException;
    }

    /** Reads with the settings. They end with the caller's transaction, or with this call if there is none. */
    public static <T> T read(final Connection connection, final Reader<T> reader) throws SQLException {
        final boolean wasAutoCommit = connection.getAutoCommit();
        connection.setAutoCommit(false);
        try {
            Sql.execute(connection, SETTINGS.replace("SET ", "SET LOCAL "));
            return reader.read();
        } catch (final SQLException | RuntimeException ex) {
            if (wasAutoCommit && !connection.isClosed()) {
                connection.rollback();
            }
            throw ex;
        } finally {
            if (!connection.isClosed()) {
                connection.setAutoCommit(wasAutoCommit);
            }
        }
    }
}
