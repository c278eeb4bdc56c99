package io.unidatum.exchange.gateway;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import org.flywaydb.core.Flyway;

/** One real PostgreSQL for all tests of a process. Each gets a database of its own, with the ledger's tables. */
public final class SharedPostgres {
    public static final String USER = "postgres";

    private static final String TEMPLATE = "ledger_template";
    private static SharedPostgres instance;

    private final EmbeddedPostgres server;
    private final AtomicInteger databases = new AtomicInteger();

    private SharedPostgres() throws IOException, SQLException {
        // It closes with the process.
        server = EmbeddedPostgres.start();
        execute("CREATE DATABASE " + TEMPLATE);
        Flyway.configure().dataSource(url(TEMPLATE), USER, "").load().migrate();
    }

    public static synchronized SharedPostgres get() {
        if (instance == null) {
            try {
                instance = new SharedPostgres();
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            } catch (final SQLException ex) {
                throw new IllegalStateException(ex);
            }
        }
        return instance;
    }

    public int port() {
        return server.getPort();
    }

    public String url(final String database) {
        return server.getJdbcUrl(USER, database);
    }

    /** Makes a database as the ledger adapter leaves it before the first event, and returns its name. */
    public synchronized String createDatabase() {
        final String name = "ledger_" + databases.incrementAndGet();
        try {
            execute("CREATE DATABASE " + name + " TEMPLATE " + TEMPLATE);
        } catch (final SQLException ex) {
            throw new IllegalStateException(ex);
        }
        return name;
    }

    private void execute(final String sql) throws SQLException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
