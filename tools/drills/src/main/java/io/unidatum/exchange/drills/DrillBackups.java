package io.unidatum.exchange.drills;

import io.unidatum.exchange.drills.exchange.ArchivingPostgres;
import io.unidatum.exchange.drills.exchange.DatabaseBackup;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/**
 * Takes and restores the backups of the restore drill. It uses pgBackRest as in production if that is installed, and
 * otherwise copies the embedded server's files. Not thread safe.
 */
final class DrillBackups implements AutoCloseable {
    private static final String MADE = "Backup ";

    private final OlderBackups older;
    private RunningExchange exchange;
    private ArchivingPostgres postgres;
    private DatabaseBackup embedded;
    private boolean isDumped;

    /** Creates an instance. {@code older} is null unless another build takes the backup. */
    DrillBackups(final OlderBackups older) {
        this.older = older;
    }

    /** Starts PostgreSQL and pgBackRest, if they are installed, for an exchange that is about to start. */
    void prepare(final RunningExchange target) {
        exchange = target;
        exchange.operateBy(DrillSettings.launcher());
        final Optional<Path> programs = ArchivingPostgres.installedPrograms();
        final Optional<Path> configure = Stream.iterate(
                        DrillSettings.launcher().toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(folder -> folder.resolve("deploy/pgbackrest/configure"))
                .filter(Files::exists)
                .findFirst();
        if (programs.isEmpty() || configure.isEmpty()) {
            if (older != null) {
                throw new IllegalStateException("FROM needs the repository, and Debian's postgresql and pgbackrest");
            }
            return;
        }
        isDumped = older != null && older.makesDumps(exchange);
        try {
            postgres = new ArchivingPostgres(
                    programs.get(), beside("postgres"), exchange.ports().postgres());
            postgres.create(configure.get(), "16GiB");
            postgres.attach(exchange);
        } catch (final IOException | SQLException ex) {
            throw new IllegalStateException("PostgreSQL cannot start", ex);
        }
    }

    /** Takes PostgreSQL's base backup, and says how. */
    String takeBase() throws IOException, SQLException {
        if (isDumped) {
            return "the older build dumps PostgreSQL, and needs no base backup";
        }
        if (postgres == null) {
            embedded = DatabaseBackup.take(exchange, beside("postgres-backup"));
            return "PostgreSQL's files are copied, since it and pgBackRest are not both installed";
        }
        backUpOnce();
        return "pgBackRest has a base backup, and the nodes are backed up";
    }

    /** Takes the backup that will be restored, and returns its folder. */
    Path takeLast() {
        final Path backup = isDumped ? older.takeWithDump(exchange, postgres.backupFolder()) : takeWithoutDump();
        if (older != null) {
            older.upgrade(exchange);
        }
        return backup;
    }

    private String backUpOnce() {
        return older == null ? exchange.run(0, "backups", "--once") : older.run(exchange, "backups", "--once");
    }

    private Path takeWithoutDump() {
        final String output = postgres == null
                ? exchange.run(0, "backup", "--to", beside("backups").toString())
                : backUpOnce();
        return Path.of(output.lines()
                .filter(line -> line.startsWith(MADE))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no backup was made: " + output))
                .substring(MADE.length()));
    }

    /** Rehearses the newest backup, which must be clean, and returns the report. Empty without pgBackRest. */
    Optional<String> rehearse() {
        return postgres == null
                ? Optional.empty()
                : Optional.of(exchange.run(
                        0,
                        "restore",
                        "latest",
                        "--rehearse",
                        beside("rehearsal").toString()));
    }

    /** Replaces PostgreSQL's data. The exchange must be stopped. */
    void restorePostgres(final Path backup) throws IOException, SQLException {
        if (isDumped) {
            postgres.restoreDump(Path.of(backup + OlderBackups.DUMP));
            return;
        }
        if (postgres == null) {
            embedded.restore(exchange);
            return;
        }
        postgres.stop();
        PathUtils.deleteDirectory(postgres.dataFolder());
        exchange.run(
                0,
                "restore",
                backup.toString(),
                "--postgres-to",
                postgres.dataFolder().toString());
        postgres.start();
    }

    @Override
    public void close() {
        if (postgres != null) {
            postgres.close();
        }
    }

    private Path beside(final String name) {
        return exchange.dataFolder().resolveSibling(name);
    }
}
