package io.unidatum.exchange.cli.operator.admin;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.runtime.postgres.ConnectionSource;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.agrona.CloseHelper;

/**
 * The connections that the queries of the operators' page share. A borrower may shorten its timeouts, but must leave
 * the session's other settings alone. Thread safe.
 */
final class PagePool extends ConnectionSource implements AutoCloseable {
    private static final int SIZE = 8;
    private static final int TIMEOUT_MS = 15_000;
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final String PREPARE = "SELECT pg_is_in_recovery(), set_config('statement_timeout', ?, false)";

    private final HikariDataSource pool;

    /** Creates the pool without connecting. Each new connection asks the supplier, which reads the password's file. */
    PagePool(final Supplier<DataSource> direct) {
        final DataSource connector = new ConnectionSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return direct.get().getConnection();
            }
        };
        pool = new PoolBuilder("operators-page", connector, SIZE)
                // A plan that suits one account or search term may read a whole table for another.
                .sessionSql("SET plan_cache_mode = force_custom_plan")
                .maxLifetime(LIFETIME)
                .build();
    }

    @Override
    public Connection getConnection() throws SQLException {
        final Connection connection = borrow();
        try {
            connection.setNetworkTimeout(Runnable::run, 2 * TIMEOUT_MS);
            if (Sql.is(connection, PREPARE, Integer.toString(TIMEOUT_MS))) {
                // A standby serves only this call, so that the next one finds a new primary.
                pool.getHikariPoolMXBean().softEvictConnections();
            }
            return connection;
        } catch (final SQLException ex) {
            CloseHelper.quietClose(connection);
            throw ex;
        }
    }

    /** Reports why the pool could not connect, rather than that it has timed out. */
    private Connection borrow() throws SQLException {
        try {
            return pool.getConnection();
        } catch (final SQLTransientConnectionException ex) {
            throw ex.getCause() == null ? ex : new SQLException(ex.getCause().getMessage(), ex.getSQLState(), ex);
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
