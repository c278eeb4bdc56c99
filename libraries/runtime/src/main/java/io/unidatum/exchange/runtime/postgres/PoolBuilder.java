package io.unidatum.exchange.runtime.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import javax.sql.DataSource;

/**
 * Builds a connection pool that starts without PostgreSQL and recovers promptly after an outage.
 *
 * <p>The pool keeps no minimum of idle connections. With one, it would reconnect in the background with a back-off of
 * up to 5 s, and callers would wait for that. Without one, the first caller after an outage connects immediately.
 */
public final class PoolBuilder {
    private static final long CONNECTION_TIMEOUT_MS = 2_000;
    private static final long VALIDATION_TIMEOUT_MS = 1_000;

    private final HikariConfig config = new HikariConfig();
    private volatile HikariDataSource built;

    /** Describes a pool of at most {@code size} connections from an unpooled source, in auto-commit mode. */
    public PoolBuilder(final String name, final DataSource direct, final int size) {
        config.setPoolName(name);
        config.setDataSource(new PoolConnector(direct, this::isAwaited));
        config.setMaximumPoolSize(size);
        config.setMinimumIdle(0);
        config.setInitializationFailTimeout(-1);
        timeouts(CONNECTION_TIMEOUT_MS, VALIDATION_TIMEOUT_MS);
    }

    /**
     * Creates a single-connection pool for a command-line tool. It connects on first use, and reports a failure with
     * the JDBC driver's error.
     */
    public static HikariDataSource singleConnection(final DataSource direct) {
        final HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(direct);
        pool.setMaximumPoolSize(1);
        return pool;
    }

    /** Sets the maximum times to wait for a connection and to validate one. The defaults are 2 s and 1 s. */
    public PoolBuilder timeouts(final long connectionMs, final long validationMs) {
        config.setConnectionTimeout(connectionMs);
        config.setValidationTimeout(validationMs);
        return this;
    }

    /** Sets the statements that run on each new connection. */
    public PoolBuilder sessionSql(final String sql) {
        config.setConnectionInitSql(sql);
        return this;
    }

    public PoolBuilder readOnly() {
        config.setReadOnly(true);
        return this;
    }

    /** Replaces connections after this time, which must be at least 30 s. The default is 30 minutes. */
    public PoolBuilder maxLifetime(final Duration lifetime) {
        config.setMaxLifetime(lifetime.toMillis());
        // The lifetime also ends idle connections, and HikariCP warns of an idle timeout that is longer.
        config.setIdleTimeout(0);
        return this;
    }

    /** Turns auto-commit off. */
    public PoolBuilder manualCommit() {
        config.setAutoCommit(false);
        // Commit the session's settings separately, or a rollback of the first transaction would reset them.
        config.setIsolateInternalQueries(true);
        return this;
    }

    /** Creates the pool without connecting. The caller must close it. */
    public HikariDataSource build() {
        built = new HikariDataSource(config);
        return built;
    }

    private boolean isAwaited() {
        return built != null && !built.isClosed() && built.getHikariPoolMXBean().getThreadsAwaitingConnection() > 0;
    }
}
