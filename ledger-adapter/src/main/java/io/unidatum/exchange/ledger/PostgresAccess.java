package io.unidatum.exchange.ledger;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * Creates the adapter's data sources. The writer and the migrations use direct connections, which report failures
 * immediately and unaltered. Companions use a pool. PostgreSQL need not be running yet.
 */
final class PostgresAccess {
    private static final long CONNECTION_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(3);
    private static final long VALIDATION_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(2);
    private static final int CONNECT_TIMEOUT_S = 3;

    /**
     * JIT is off because disabling sequential scans inflates their estimated cost, so that even a query on a one-row
     * table would be compiled, at 30 ms each time.
     */
    private static final String SESSION = "-c jit=off";

    private PostgresAccess() {}

    /** Returns an unpooled data source with the configured call timeout. */
    static DataSource direct(final LedgerContext context) {
        return source(context, context.callTimeoutS);
    }

    /** Returns an unpooled data source without a call timeout. */
    static DataSource withoutTimeout(final LedgerContext context) {
        return source(context, 0);
    }

    private static DataSource source(final LedgerContext context, final int callTimeoutS) {
        final PostgresOptions server = context.postgres;
        final Properties properties = new Properties();
        // Standbys are read-only, so connect to whichever server is currently the primary.
        properties.setProperty("targetServerType", "primary");
        properties.setProperty("user", server.user);
        properties.setProperty("password", server.password == null ? "" : server.password.value());
        properties.setProperty("sslmode", server.sslMode());
        if (server.rootCertFile != null) {
            properties.setProperty("sslrootcert", server.rootCertFile.toString());
        }
        // The name is unique to this process, so that another adapter can find and terminate its connections.
        properties.setProperty("ApplicationName", context.holder);
        properties.setProperty("connectTimeout", Integer.toString(CONNECT_TIMEOUT_S));
        properties.setProperty("loginTimeout", Integer.toString(CONNECT_TIMEOUT_S));
        properties.setProperty("socketTimeout", Integer.toString(callTimeoutS));
        properties.setProperty("prepareThreshold", "1");
        properties.setProperty("options", SESSION);
        return new PostgresServers(server.url(server.database), properties);
    }

    /** Creates the companions' connection pool. */
    static HikariDataSource pool(final LedgerContext context) {
        return new PoolBuilder("ledger", direct(context), context.poolSize)
                .timeouts(CONNECTION_TIMEOUT_MS, VALIDATION_TIMEOUT_MS)
                .build();
    }
}
