package io.unidatum.exchange.ledger;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import io.unidatum.exchange.runtime.postgres.PostgresServers;
import io.unidatum.exchange.runtime.postgres.WatchedSockets;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * How the database is reached: connection by connection, as the writer and the migrations do, so that each failure is
 * seen at once and as it is; or by a pool, for companions. PostgreSQL need not be there yet.
 */
final class PostgresAccess {
    private static final long CONNECTION_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(3);
    private static final long VALIDATION_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(2);
    private static final int CONNECT_TIMEOUT_S = 3;

    /**
     * Sessions that are told to avoid sequential scans pay for one in the planner's currency, so that the smallest
     * statement on a table of one row looks expensive enough to be compiled: 30 ms each time. And the server must
     * notice before long that this machine is gone, for until then its session keeps its locks.
     */
    private static final String SESSION =
            "-c jit=off -c tcp_keepalives_idle=10 -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3";

    private PostgresAccess() {}

    /** A source that makes a new connection each time, on which no call takes longer than a minute by default. */
    static DataSource direct(final LedgerContext context) {
        return source(context, context.callTimeoutS);
    }

    /** A source that makes a new connection each time, for statements that take as long as they need. */
    static DataSource patient(final LedgerContext context) {
        return source(context, 0);
    }

    private static DataSource source(final LedgerContext context, final int callTimeoutS) {
        final PostgresOptions server = context.postgres;
        final Properties properties = new Properties();
        // A standby takes no rows: of several servers, the one that is the primary now.
        properties.setProperty("targetServerType", "primary");
        properties.setProperty("user", server.user);
        properties.setProperty("password", server.password == null ? "" : server.password.value());
        properties.setProperty("sslmode", server.sslMode());
        if (server.rootCertFile != null) {
            properties.setProperty("sslrootcert", server.rootCertFile.toString());
        }
        // One name a process, by which another adapter finds its connections.
        properties.setProperty("ApplicationName", context.holder);
        properties.setProperty("tcpKeepAlive", "true");
        properties.setProperty("socketFactory", WatchedSockets.class.getName());
        properties.setProperty("connectTimeout", Integer.toString(CONNECT_TIMEOUT_S));
        properties.setProperty("loginTimeout", Integer.toString(CONNECT_TIMEOUT_S));
        properties.setProperty("socketTimeout", Integer.toString(callTimeoutS));
        properties.setProperty("prepareThreshold", "1");
        properties.setProperty("options", SESSION);
        return new PostgresServers(server.url(server.database), properties);
    }

    /** A pool of connections, which are kept and lent. */
    static HikariDataSource pool(final LedgerContext context) {
        final HikariConfig config = new HikariConfig();
        config.setPoolName("ledger");
        config.setDataSource(direct(context));
        config.setMaximumPoolSize(context.poolSize);
        // To keep one idle, the pool would look for PostgreSQL on its own, in the end every 5 s, and whoever asks in
        // between would wait for that. Without, the first who asks after its return gets a connection at once.
        config.setMinimumIdle(0);
        config.setConnectionTimeout(CONNECTION_TIMEOUT_MS);
        config.setValidationTimeout(VALIDATION_TIMEOUT_MS);
        config.setInitializationFailTimeout(-1);
        return new HikariDataSource(config);
    }
}
