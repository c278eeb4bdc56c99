package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A backup of the exchange's own PostgreSQL server, made while it serves by its functions for that: its files, with the
 * write-ahead log that goes with them. Used by one thread.
 */
public final class DatabaseBackup {
    private static final String LOG = "pg_wal";

    private final Path folder;

    private DatabaseBackup(final Path folder) {
        this.folder = folder;
    }

    /** Makes one. */
    public static DatabaseBackup take(final RunningExchange exchange, final Path folder)
            throws IOException, SQLException {
        final Path data = exchange.dataFolder().resolve("postgres");
        try (Connection connection = exchange.database()) {
            Sql.execute(connection, "SELECT pg_backup_start('drill', true)");
            copy(data, folder);
            final String label =
                    Sql.find(connection, "SELECT labelfile FROM pg_backup_stop(false)", row -> row.getString(1));
            // Up to its end the server needs the log to make the files agree with each other.
            copy(data.resolve(LOG), folder.resolve(LOG));
            Files.writeString(folder.resolve("backup_label"), label);
        }
        Files.deleteIfExists(folder.resolve("postmaster.pid"));
        return new DatabaseBackup(folder);
    }

    /** Puts it in the place of the server's data, which are kept beside it. The exchange must not run. */
    public void restore(final RunningExchange exchange) throws IOException {
        final Path data = exchange.dataFolder().resolve("postgres");
        Files.move(data, data.resolveSibling("postgres-before-restore"));
        Files.move(folder, data);
    }

    /** Deletes a folder with all that is in it. */
    public static void delete(final Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** What goes away meanwhile is in the log. */
    private static void copy(final Path from, final Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path directory, final BasicFileAttributes attributes)
                    throws IOException {
                final Path copy = to.resolve(from.relativize(directory));
                if (!Files.exists(copy)) {
                    Files.createDirectories(copy);
                    Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(directory));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) throws IOException {
                try {
                    Files.copy(
                            file,
                            to.resolve(from.relativize(file)),
                            StandardCopyOption.REPLACE_EXISTING,
                            StandardCopyOption.COPY_ATTRIBUTES);
                } catch (final NoSuchFileException ex) {
                    // It was deleted or renamed.
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(final Path file, final IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
    }
}
