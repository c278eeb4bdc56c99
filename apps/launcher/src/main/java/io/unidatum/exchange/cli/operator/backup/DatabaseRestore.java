package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.node.backup.BackupCipher;
import io.unidatum.exchange.runtime.postgres.PostgresOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.agrona.IoUtil;

/** Restores PostgreSQL's part of a backup, from a restore point or a dump. It never contacts a live server. */
final class DatabaseRestore {
    /** The recovery target that replays all archived WAL. */
    static final String END = "end";

    private static final int SOCKET_PORT = 5_432;
    private static final DateTimeFormatter TARGET_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSS'+00'").withZone(ZoneOffset.UTC);
    private static final Pattern RECOVERY_SETTING = Pattern.compile(
            "(restore_command|recovery_target|primary_conninfo|primary_slot_name|# Recovery settings).*");

    private final StoredBackup backup;
    private final Supplier<String> key;

    /** The restore point and its repository; both are null for a dump. */
    private final RestorePoint point;

    private final PgBackRest repository;

    /** Opens a backup. {@code config} is pgBackRest's file for an external repository, or null for its default. */
    DatabaseRestore(final StoredBackup backup, final Supplier<String> key, final Path config) throws IOException {
        this.backup = backup;
        this.key = key;
        point = backup.point().orElse(null);
        if (point == null) {
            repository = null;
        } else if (point.external()) {
            repository = new PgBackRest(null, config, key.get());
        } else {
            // This machine's configuration names the live servers, and a new machine has none.
            repository =
                    new PgBackRest(backup.nodes().resolveSibling(PgBackRest.FOLDER), Path.of("/dev/null"), key.get());
        }
    }

    String describe() {
        return isDump() ? "dump of " + backup.nodes().getFileName() : point.describe();
    }

    boolean isDump() {
        return point == null;
    }

    /** Checks that a dump can be read, or that a restore point's base backup and WAL are there. */
    void check() throws IOException, InterruptedException {
        if (isDump()) {
            try (InputStream dump = openDump()) {
                dump.transferTo(OutputStream.nullOutputStream());
            }
        } else if (!new WalArchive(repository, repository.chainOf(point).get(0)).reaches(point)) {
            throw new IOException("the WAL of this restore point is incomplete: use another backup");
        }
    }

    /**
     * Writes a recovered and cleanly stopped data folder, or the decrypted dump.
     *
     * @param until {@link #END} or a time in ISO 8601; null for the backup's restore point.
     */
    void writeTo(final Path target, final String until) throws IOException, InterruptedException {
        if (isDump()) {
            if (until != null) {
                throw new UserError("--until needs archived WAL, but this backup has a dump");
            }
            writeDump(target);
            return;
        }
        restoreFiles(target, until == null ? pointOptions() : untilOptions(until));
        try (ScratchPostgres server = new ScratchPostgres(target, SOCKET_PORT)) {
            server.start("", repository.environment());
        }
        // A standby that is cloned from this folder would otherwise stop at the target and promote itself.
        final Path settings = target.resolve("postgresql.auto.conf");
        Files.write(
                settings,
                Files.readAllLines(settings).stream()
                        .filter(RECOVERY_SETTING.asMatchPredicate().negate())
                        .toList());
        Files.deleteIfExists(target.resolve("postmaster.opts"));
    }

    /** Fills a server's data folder and starts it with the given address, user and database. */
    void start(final ScratchPostgres server, final Path data, final PostgresOptions options)
            throws IOException, InterruptedException {
        if (isDump()) {
            final Path dump = data.resolveSibling("postgres.dump");
            writeDump(dump);
            server.initialise(options.user);
            server.start(options.host, Map.of());
            server.client("createdb", options.user, options.database);
            server.client(
                    "pg_restore",
                    options.user,
                    "--no-owner",
                    "--no-privileges",
                    "--exit-on-error",
                    "--dbname=" + options.database,
                    dump.toString());
        } else {
            restoreFiles(data, pointOptions());
            server.start(options.host, repository.environment());
        }
    }

    private void restoreFiles(final Path data, final List<String> target) throws IOException, InterruptedException {
        PrivateFolder.create(data);
        final Path work = Files.createTempDirectory("exchange-pgbackrest");
        try {
            final List<String> command = new ArrayList<>(List.of(
                    "pgbackrest",
                    "restore",
                    "--reset-pg1-host",
                    "--pg1-path=" + data,
                    "--process-max=" + Runtime.getRuntime().availableProcessors(),
                    "--tablespace-map-all=" + data + "-tablespaces"));
            command.addAll(target);
            // A restore empties the spool folder, which by default is that of a live server on this machine.
            // As an option, it would be copied into restore_command, which rejects it.
            final Map<String, String> environment = new HashMap<>(repository.environment());
            environment.put("PGBACKREST_SPOOL_PATH", work.toString());
            environment.put("PGBACKREST_LOCK_PATH", work.toString());
            Program.run(Program.unprivileged(command), environment, DatabaseBackups.COPY_TIMEOUT);
        } finally {
            IoUtil.delete(work.toFile(), true);
        }
    }

    private List<String> pointOptions() throws IOException, InterruptedException {
        final BaseBackup base = repository.chainOf(point).get(0);
        final List<String> options = new ArrayList<>(List.of("--set=" + base.label(), "--target-action=promote"));
        if (point.lsn() == null) {
            options.add("--type=immediate");
        } else {
            // The default would follow a timeline that a later restore has branched off before this point.
            final boolean isSameTimeline = point.timeline() == WalArchive.timeline(base.lastWal());
            options.add("--target-timeline=" + (isSameTimeline ? "current" : Long.toString(point.timeline())));
            options.addAll(List.of("--type=lsn", "--target=" + point.lsn(), "--target-exclusive"));
        }
        return options;
    }

    private List<String> untilOptions(final String until) throws IOException, InterruptedException {
        if (END.equals(until)) {
            return List.of(baseOption(Instant.MAX));
        }
        try {
            final Instant time = OffsetDateTime.parse(until).toInstant();
            return List.of(
                    baseOption(time), "--type=time", "--target=" + TARGET_TIME.format(time), "--target-action=promote");
        } catch (final DateTimeParseException ex) {
            throw new UserError("--until " + until + ": must be 'end' or a time such as 2026-11-23T14:05:00Z");
        }
    }

    /** Chooses the base backup for a time, because pgBackRest itself would also take one with damaged pages. */
    private String baseOption(final Instant time) throws IOException, InterruptedException {
        final List<BaseBackup> earlier = repository.backups().stream()
                .filter(base -> base.stopped().getEpochSecond() < time.getEpochSecond())
                .toList();
        return BaseBackup.newestIntact(earlier)
                .map(base -> "--set=" + base.label())
                .orElseThrow(() -> new UserError("--until: there is no intact base backup before that time"));
    }

    private void writeDump(final Path target) throws IOException {
        try (InputStream dump = openDump();
                OutputStream out = Files.newOutputStream(Files.createFile(target, DumpBackups.OWNER_ONLY))) {
            dump.transferTo(out);
        }
    }

    private InputStream openDump() throws IOException {
        return Files.exists(backup.dumpFile())
                ? Files.newInputStream(backup.dumpFile())
                : new BackupCipher(key.get()).open(backup.encryptedDumpFile());
    }
}
