package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.cli.settings.PostgresSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Dumps the database with the {@code pg_dump} of the server's major version, so that this server can restore it. */
public record PostgresDump(PostgresSettings postgres, DataSettings data) {
    /** Returns the path of a client program of the server's major version. */
    public String program(final String name) throws IOException, InterruptedException {
        return PostgresPrograms.INSTALLED.require(name, serverVersion());
    }

    /** Makes a dump of the schema and discards it. That is quick, and needs the same privileges as a full dump. */
    public void test() throws IOException, InterruptedException {
        final Path file = Files.createTempFile("exchange-schema", ".dump");
        try {
            write(file, "--schema-only");
        } finally {
            Files.delete(file);
        }
    }

    /**
     * Writes a dump, which fails unless the user can read every table. Queued e-mail is excluded, because it contains
     * password reset links.
     *
     * @throws InterruptedException if this thread is interrupted, in which case the program is terminated.
     */
    void write(final Path file, final String... options) throws IOException, InterruptedException {
        final int server = serverVersion();
        final List<String> command = postgres.command(
                PostgresPrograms.INSTALLED.require("pg_dump", server),
                "--exclude-table-data=people.message",
                "--format=custom",
                "--file=" + file);
        command.addAll(List.of(options));
        Program.run(command, postgres.environment(data), DatabaseBackups.COPY_TIMEOUT);
        // A wrapper may run another version than it has reported.
        DumpHeader.read(Files.newInputStream(file)).requireRestorableTo(server);
    }

    /** Returns the server's major version. */
    int serverVersion() throws IOException {
        try (Connection connection =
                postgres.connections(data, "exchange-backups").getConnection()) {
            return connection.getMetaData().getDatabaseMajorVersion();
        } catch (final SQLException ex) {
            throw new IOException("the server's version, which pg_dump must have, is unknown: " + ex.getMessage(), ex);
        }
    }
}
