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

/**
 * An online base backup of the embedded PostgreSQL server: its data files and the matching write-ahead log, taken with
 * the low-level backup API. Not thread safe.
 */
public final class DatabaseBackup {
    private static final String LOG = "pg_wal";

    private final Path folder;

    private DatabaseBackup(final Path folder) {
        this.folder = folder;
    }

    /** Takes a backup into the given folder. */
    public static DatabaseBackup take(final RunningExchange exchange, final Path folder)
            throws IOException, SQLException {
        final Path data = exchange.dataFolder().resolve("postgres");
        try (Connection connection = exchange.database()) {
            Sql.execute(connection, "SELECT pg_backup_start('drill', true)");
            copy(data, folder);
            final String label =
                    Sql.find(connection, "SELECT labelfile FROM pg_backup_stop(false)", row -> row.getString(1));
            // Recovery needs the WAL up to the end of the backup to make the files consistent.
            copy(data.resolve(LOG), folder.resolve(LOG));
            Files.writeString(folder.resolve("backup_label"), label);
        }
        Files.deleteIfExists(folder.resolve("postmaster.pid"));
        return new DatabaseBackup(folder);
    }

    /** Replaces the server's data folder with the backup, and renames the old one. The exchange must be stopped. */
    public void restore(final RunningExchange exchange) throws IOException {
        final Path data = exchange.dataFolder().resolve("postgres");
        Files.move(data, data.resolveSibling("postgres-before-restore"));
        Files.move(folder, data);
    }

    /** Copies a folder. Files that disappear during the copy are skipped, because WAL replay covers them. */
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
                    // The server has deleted or renamed the file.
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
