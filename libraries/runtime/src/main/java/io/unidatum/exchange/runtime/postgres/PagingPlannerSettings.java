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

    private static final String SET_PLAN_MODE = "SELECT set_config('plan_cache_mode', ?, ?)";

    private PagingPlannerSettings() {}

    /** Queries that read pages. */
    @FunctionalInterface
    public interface Reader<T> {
        /** Runs the queries. */
        T read() throws SQLException;
    }

    /** Undoes a change of the settings. */
    @FunctionalInterface
    public interface Change extends AutoCloseable {
        @Override
        void close() throws SQLException;
    }

    /**
     * Lets a connection that has these settings keep one plan for all parameters of a query. Planning a partition takes
     * many times as long as finding that it has no wanted row. Such a plan cannot depend on the parameters, so the
     * query must force its indexes, and name its partitions with {@link PartitionRange#condition}.
     */
    public static Change keepPlans(final Connection connection) throws SQLException {
        final boolean isLocal = !connection.getAutoCommit();
        Sql.execute(connection, SET_PLAN_MODE, "force_generic_plan", isLocal);
        return () -> Sql.execute(connection, SET_PLAN_MODE, "force_custom_plan", isLocal);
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
