package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;

/** Checks, without changing anything, that this machine can take backups and store them. */
public final class BackupCheck {
    private static final String ARCHIVER = """
            SELECT current_setting('archive_mode') = 'off',
              last_failed_time > coalesce(last_archived_time, '-infinity'), last_archived_wal
            FROM pg_stat_archiver""";

    private BackupCheck() {}

    private record Archiver(boolean isOff, boolean isFailing, String lastFile) {}

    /** Fails unless this user can write to the folder, or create it. */
    public static void folder(final Path folder) throws IOException {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        // Root passes the test of permissions even on a virtual file system, which has no space.
        if (!Files.isDirectory(existing)
                || !Files.isWritable(existing)
                || existing.toFile().getUsableSpace() == 0) {
            throw new IOException(folder + " cannot be used, because " + existing
                    + " is not a folder with free space to which this user can write");
        }
    }

    /**
     * Fails unless restic and its password are there, and open a repository that has been used before.
     *
     * @return what could not be verified.
     */
    public static Optional<String> offSite(final BackupSettings settings, final DataSettings data)
            throws IOException, InterruptedException {
        final Path password = settings.passwordFile(data);
        if (!Files.isReadable(password) || Files.size(password) == 0) {
            throw new IOException("its password is missing: create BACKUP_PASSWORD_FILE=" + password);
        }
        return new EncryptedCopies(settings.repository(), password, settings.folder(data)).check();
    }

    /**
     * Fails unless pgBackRest can read its repository with the key, and the server's last attempt to archive WAL has
     * succeeded.
     *
     * @return what could not be verified.
     */
    public static Optional<String> pgBackRest(
            final BackupSettings settings, final String key, final DataSettings data, final DataSource database)
            throws IOException, InterruptedException, SQLException {
        final PgBackRest repository = PgBackRest.of(settings, data, key);
        final List<BaseBackup> backups = repository.backups();
        final Archiver archiver;
        try (Connection connection = database.getConnection()) {
            archiver = Sql.find(
                    connection, ARCHIVER, row -> new Archiver(row.getBoolean(1), row.getBoolean(2), row.getString(3)));
        }
        if (archiver.isOff()) {
            throw new IOException("PostgreSQL's archive_mode is off");
        }
        if (backups.isEmpty()) {
            // Archiving fails until the first backup has registered the database in the repository.
            return Optional.of("only the first backup will show whether PostgreSQL archives its WAL");
        }
        if (archiver.isFailing()) {
            throw new IOException("PostgreSQL fails to archive its WAL: look for archive_command in the primary's log");
        }
        final String last = Objects.toString(archiver.lastFile(), "");
        final boolean isStored = last.length() >= WalArchive.NAME_LENGTH
                && new WalArchive(repository, backups.get(backups.size() - 1))
                        .contains(last.substring(0, WalArchive.NAME_LENGTH));
        return isStored
                ? Optional.empty()
                : Optional.of("it lacks PostgreSQL's last archived WAL: try 'exchange backups --once'");
    }
}
