package io.unidatum.exchange.accounts;

import com.zaxxer.hikari.HikariDataSource;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.postgres.Migrations;
import io.unidatum.exchange.runtime.postgres.PoolBuilder;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides pooled access to the {@code people} schema. PostgreSQL may be unavailable at start-up or at any later time.
 * Nothing is migrated or served until the ledger shows that the cluster is at an encoding version that is served.
 * Thread safe.
 */
final class PeopleDatabase implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeopleDatabase.class);
    private static final String SCHEMA = "people";
    private static final String CONNECTION_EXCEPTION = "08";
    private static final int CONNECTIONS = 8;
    private static final long POLL_MS = TimeUnit.SECONDS.toMillis(1);

    private static final String HAS_VERSION = """
            SELECT EXISTS (SELECT FROM public.admin_audit
              WHERE event = 'EncodingVersionChanged' AND (details ->> 'encodingVersion')::integer >= ?)""";

    private final DataSource direct;
    private final HikariDataSource pool;
    private final Thread migration;
    private volatile boolean isReady;
    private volatile boolean isLost;
    private volatile boolean awaitsUpgrade;

    /** A unit of work that runs in one transaction. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    PeopleDatabase(final DataSource direct) {
        this.direct = direct;
        pool = new PoolBuilder("people", direct, CONNECTIONS)
                .sessionSql("SET search_path TO " + SCHEMA)
                .manualCommit()
                .build();
        migration = Daemons.start("people-migration", this::migrate);
    }

    /** Applies the migrations once the encoding version is served, retrying until they succeed. */
    private void migrate() {
        boolean isLogged = false;
        while (true) {
            try {
                awaitsUpgrade = !isVersionServed();
                if (!awaitsUpgrade) {
                    Migrations.apply(direct, SCHEMA, new EmailKeyMigration());
                    isReady = true;
                    return;
                }
            } catch (final SQLException | RuntimeException ex) {
                awaitsUpgrade = false;
                if (!isLogged) {
                    LOGGER.warn("event=people_database_unavailable reason={}", ex.toString());
                    isLogged = true;
                }
            }
            try {
                Thread.sleep(POLL_MS);
            } catch (final InterruptedException interrupted) {
                return;
            }
        }
    }

    /** The ledger of a new exchange has no tables until an adapter has started. */
    private boolean isVersionServed() throws SQLException {
        try (Connection connection = direct.getConnection()) {
            return Sql.is(connection, "SELECT to_regclass('public.admin_audit') IS NOT NULL")
                    && Sql.is(connection, HAS_VERSION, EncodingVersions.MIN_SERVED);
        }
    }

    /** Whether PostgreSQL responds, but its ledger has not recorded an encoding version that is served. */
    boolean awaitsUpgrade() {
        return awaitsUpgrade;
    }

    boolean isReady() {
        return isReady;
    }

    /** Whether the last transaction has failed for lack of a connection. Background work retries every few seconds. */
    boolean isLost() {
        return isLost;
    }

    /** Runs the work in one transaction. Any exception, including a {@link RequestRefusal}, rolls it back. */
    <T> T run(final Work<T> work) {
        if (!isReady) {
            throw unavailable();
        }
        try (Connection connection = pool.getConnection()) {
            try {
                final T result = work.run(connection);
                Sql.commit(connection);
                isLost = false;
                return result;
            } catch (final SQLException | RuntimeException ex) {
                if (!connection.isClosed()) {
                    connection.rollback();
                }
                throw ex;
            }
        } catch (final SQLException ex) {
            isLost = ex instanceof SQLTransientConnectionException
                    || String.valueOf(ex.getSQLState()).startsWith(CONNECTION_EXCEPTION);
            LOGGER.warn("event=people_database_failed reason={}", ex.toString());
            throw unavailable();
        }
    }

    /** Runs one statement in its own transaction. See {@link Sql}. */
    int change(final String sql, final Object... values) {
        return run(connection -> Sql.change(connection, sql, values));
    }

    <T> T find(final String sql, final Sql.Row<T> row, final Object... values) {
        return run(connection -> Sql.find(connection, sql, row, values));
    }

    <T> List<T> list(final String sql, final Sql.Row<T> row, final Object... values) {
        return run(connection -> Sql.list(connection, sql, row, values));
    }

    boolean is(final String sql, final Object... values) {
        return run(connection -> Sql.is(connection, sql, values));
    }

    private static RequestRefusal unavailable() {
        return new RequestRefusal(
                503,
                "PEOPLE_UNAVAILABLE",
                "log-in and sign-up are unavailable, because their database does not answer: people who are logged in"
                        + " can keep trading; try again in a minute");
    }

    @Override
    public void close() {
        migration.interrupt();
        pool.close();
    }
}
