package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Planner settings that keep the cost of fetching a page of results independent of the size of the account's history.
 *
 * <p>For an average account it is cheapest to fetch all rows and sort them, but the same plan reads millions for a busy
 * one. With these settings PostgreSQL takes any index that provides the ORDER BY, and stops at the LIMIT. Use them only
 * for queries whose order is provided by the intended index or by none.
 */
public final class PagingPlannerSettings {
    /**
     * Applies the settings to a session. JIT is turned off because disabled plan types inflate cost estimates, which
     * would trigger compilation.
     */
    public static final String SETTINGS = "SET plan_cache_mode = force_custom_plan; SET enable_bitmapscan = off;"
            + " SET enable_sort = off; SET enable_incremental_sort = off; SET jit = off";

    private PagingPlannerSettings() {}

    /** Queries that read pages. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Runs the queries. */
        T read() throws SQLException;
    }

    /**
     * Runs queries with these planner settings. The settings last until the caller's transaction ends or, in
     * auto-commit mode, until this call returns.
     */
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
