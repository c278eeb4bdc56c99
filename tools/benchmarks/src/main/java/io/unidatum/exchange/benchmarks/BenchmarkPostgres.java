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
 * A durable PostgreSQL server with server-profile settings, private to one benchmark. It runs in a new folder under
 * {@code FOLDER}, which is deleted on close. Thread safe.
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
     * Starts a server and prints its version, its settings and how it was built.
     *
     * @param settings {@code FOLDER} is the parent of the data folder; the default is the system's temporary folder.
     */
    public static BenchmarkPostgres start(final Settings settings) throws IOException, SQLException {
        final BenchmarkPostgres postgres =
                new BenchmarkPostgres(Files.createTempDirectory(Cleanup.parent(settings), "bench-postgres"));
        System.out.println("PostgreSQL " + postgres.one(MAINTENANCE, "SHOW server_version") + ", settings "
                + String.join(" ", PostgresProfile.SERVER.settings()));
        RunningPostgres.confirmBelow(postgres.folder, settings);
        return postgres;
    }

    /** Returns the server's port on 127.0.0.1. */
    public int port() {
        return server.getPort();
    }

    /** {@return a folder on the same disk for a benchmark's own files} */
    public Path folder() {
        return folder;
    }

    private Path dataFolder() {
        return folder.resolve("data");
    }

    /** Returns the id of the server's main process. */
    public long pid() throws IOException {
        return Long.parseLong(
                Files.readAllLines(dataFolder().resolve("postmaster.pid")).get(0));
    }

    public void createDatabase(final String name) throws SQLException {
        execute(MAINTENANCE, "CREATE DATABASE " + name);
    }

    /** Opens a connection, which the caller must close. */
    public Connection connect(final String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port() + "/" + database, "postgres", "");
    }

    public void execute(final String database, final String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Runs a query and returns the first column of its first row as text, or {@code "null"} for SQL NULL. */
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
