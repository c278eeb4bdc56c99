package io.unidatum.exchange.benchmarks;

import io.unidatum.exchange.ledger.PostgresProfile;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A PostgreSQL of a benchmark's own, durable and with the settings of a server, in a new folder below {@code FOLDER},
 * which goes with it. Any thread.
 */
public final class BenchmarkPostgres implements AutoCloseable {
    private static final String MAINTENANCE = "postgres";

    private final Path folder;
    private final EmbeddedPostgres server;

    private BenchmarkPostgres(final Path folder) throws IOException {
        this.folder = folder;
        final EmbeddedPostgres.Builder builder =
                EmbeddedPostgres.builder().setDataDirectory(dataFolder()).setCleanDataDirectory(true);
        for (final String setting : PostgresProfile.SERVER.settings()) {
            final int equals = setting.indexOf('=');
            builder.setServerConfig(setting.substring(0, equals), setting.substring(equals + 1));
        }
        server = builder.start();
    }

    /**
     * Starts one, and prints what it is.
     *
     * @param settings with {@code FOLDER}, where its data shall lie; by default where the system has such files.
     */
    public static BenchmarkPostgres start(final Settings settings) throws IOException, SQLException {
        final BenchmarkPostgres postgres =
                new BenchmarkPostgres(Files.createTempDirectory(Cleanup.parent(settings), "bench-postgres"));
        System.out.println("PostgreSQL " + postgres.one(MAINTENANCE, "SHOW server_version") + ", settings "
                + String.join(" ", PostgresProfile.SERVER.settings()));
        return postgres;
    }

    /** {@return where it listens on 127.0.0.1} */
    public int port() {
        return server.getPort();
    }

    /** {@return a folder on the same disk for a benchmark's own files} */
    public Path folder() {
        return folder;
    }

    /** {@return its data} */
    public Path dataFolder() {
        return folder.resolve("data");
    }

    /** Makes an empty database. */
    public void createDatabase(final String name) throws SQLException {
        execute(MAINTENANCE, "CREATE DATABASE " + name);
    }

    /**
     * Connects.
     *
     * @return a connection, to be closed.
     */
    public Connection connect(final String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port() + "/" + database, "postgres", "");
    }

    /** Carries out a statement. */
    public void execute(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * Asks for one value.
     *
     * @return the first row's first column as text; {@code "null"} for null.
     */
    public String one(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return String.valueOf(row.getString(1));
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        Cleanup.delete(folder);
    }
}
