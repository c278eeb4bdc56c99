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
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.agrona.IoUtil;

/** Restores PostgreSQL's part of a backup, from a restore point or a dump. It never contacts a live server. */
final class DatabaseRestore {
    /** The recovery target that replays all archived WAL. */
    static final String END = "end";

    private static final String TARGET_NOT_REACHED = "recovery ended before configured recovery target";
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

    /**
     * Checks that a dump is unchanged, or that a restore point's base backup and WAL are there.
     *
     * @return what could not be verified.
     */
    Optional<String> check() throws IOException, InterruptedException {
        if (isDump()) {
            return checkDump();
        }
        final List<BaseBackup> chain = repository.chainOf(point);
        for (final BaseBackup base : chain) {
            if (!repository.hasManifest(base)) {
                throw new IOException("the files of base backup " + base.label() + " are missing: use another backup");
            }
        }
        if (!new WalArchive(repository, chain.get(0)).reaches(point)) {
            throw new IOException("the WAL of this restore point is incomplete: use another backup");
        }
        return Optional.empty();
    }

    DumpHeader dumpHeader() throws IOException {
        return DumpHeader.read(openDump());
    }

    private Optional<String> checkDump() throws IOException {
        copyDump(OutputStream.nullOutputStream());
        if (Files.exists(backup.dumpHashFile())) {
            return Optional.empty();
        }
        dumpHeader();
        return Optional.of("an earlier release made this backup without a hash of its dump, so the check cannot verify"
                + " that the dump is complete and unchanged");
    }

    private void copyDump(final OutputStream copy) throws IOException {
        final String hash = DumpBackups.hashOf(openDump(), copy);
        final Path stored = backup.dumpHashFile();
        if (Files.exists(stored) && !Files.readString(stored).strip().equals(hash)) {
            throw new IOException("the " + describe() + " is damaged, because its hash differs: use another backup");
        }
    }

    /**
     * Writes a recovered and cleanly stopped data folder, or the decrypted dump.
     *
     * @param until {@link #END} or a {@link RecoveryTime}; null for the backup's restore point.
     */
    void writeTo(final Path target, final String until) throws IOException, InterruptedException {
        if (isDump()) {
            if (until != null) {
                throw new UserError("--until needs archived WAL, but this backup has a dump");
            }
            writeDump(target);
        } else if (until == null) {
            recover(target, pointOptions());
        } else if (END.equalsIgnoreCase(until)) {
            recoverToEnd(target);
        } else {
            recoverToTime(target, RecoveryTime.parse(until));
        }
    }

    /** PostgreSQL takes a segment that it cannot fetch for the end of the WAL, so its success is not enough. */
    private void recoverToEnd(final Path target) throws IOException, InterruptedException {
        final BaseBackup base = baseBefore(Instant.MAX);
        // The archive is listed first, because a running primary may add to it.
        final Map<Long, Long> lastSegments = new WalArchive(repository, base).lastSegments(point.walSegmentBytes());
        recover(target, List.of("--set=" + base.label()));
        final RecoveryEnd end = RecoveryEnd.read(target);
        if (end.position() <= lastSegments.getOrDefault(end.timeline(), 0L)) {
            throw new IOException("recovery stopped early, at LSN " + end.lsn() + ", because the next WAL segment is "
                    + "missing or damaged. " + target + " is consistent, but lacks the later changes");
        }
    }

    private void recoverToTime(final Path target, final Instant time) throws IOException, InterruptedException {
        final String base = "--set=" + baseBefore(time).label();
        try {
            recover(
                    target,
                    List.of(base, "--type=time", "--target=" + TARGET_TIME.format(time), "--target-action=promote"));
        } catch (final IOException ex) {
            if (Backups.reason(ex).contains(TARGET_NOT_REACHED)) {
                throw new UserError(
                        "--until: the readable WAL has no commit after " + time + "; name an earlier time, or 'end'");
            }
            throw ex;
        }
    }

    private void recover(final Path target, final List<String> options) throws IOException, InterruptedException {
        PrivateFolder.create(target);
        try (ScratchPostgres server = new ScratchPostgres(target, SOCKET_PORT)) {
            restoreFiles(target, options);
            server.start("", environment(target));
        } catch (final IOException ex) {
            PrivateFolder.clear(target);
            throw ex;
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

    /**
     * Fills a server's data folder and starts it with the given address, user and database.
     *
     * @param embedded the folder of the servers of {@code run}, which need not exist.
     */
    void start(final ScratchPostgres server, final Path data, final PostgresOptions options, final Path embedded)
            throws IOException, InterruptedException {
        if (isDump()) {
            loadDump(server, data.resolveSibling("postgres.dump"), options, embedded);
        } else {
            PrivateFolder.create(data);
            restoreFiles(data, pointOptions());
            server.start(options.host, environment(data));
        }
    }

    private void loadDump(
            final ScratchPostgres server, final Path dump, final PostgresOptions options, final Path embedded)
            throws IOException, InterruptedException {
        writeDump(dump);
        final DumpHeader header = dumpHeader();
        final Path initdb = PostgresPrograms.INSTALLED.initdbFor(header.server(), header.program(), embedded);
        server.initialise(options.user, initdb);
        server.start(options.host, Map.of());
        server.client("createdb", options.user, options.database);
        try {
            server.client(
                    "pg_restore",
                    options.user,
                    "--no-owner",
                    "--no-privileges",
                    "--exit-on-error",
                    "--dbname=" + options.database,
                    dump.toString());
        } catch (final IOException ex) {
            // Most dumps do load into an older minor release, so the version is only mentioned after a failure.
            final PostgresVersion version = PostgresPrograms.versionOf(initdb).orElseThrow(() -> ex);
            if (version.isOlderThan(header.server())) {
                throw new IOException(
                        ex.getMessage() + ". The dump is of PostgreSQL " + header.server() + ", but this machine has "
                                + version + ", which may be the cause: update PostgreSQL here",
                        ex);
            }
            throw ex;
        }
    }

    private void restoreFiles(final Path data, final List<String> target) throws IOException, InterruptedException {
        final Path work = Files.createTempDirectory("exchange-pgbackrest");
        try {
            final List<String> command = new ArrayList<>(List.of(
                    "pgbackrest",
                    "restore",
                    "--reset-pg1-host",
                    "--process-max=" + Runtime.getRuntime().availableProcessors(),
                    "--tablespace-map-all=" + data + "-tablespaces"));
            command.addAll(target);
            // A restore empties the spool folder, which by default is that of a live server on this machine.
            // As an option, it would be copied into restore_command, which rejects it.
            final Map<String, String> environment = environment(data);
            environment.put("PGBACKREST_SPOOL_PATH", work.toString());
            environment.put("PGBACKREST_LOCK_PATH", work.toString());
            Program.run(Program.unprivileged(command), environment, DatabaseBackups.COPY_TIMEOUT);
        } finally {
            IoUtil.delete(work.toFile(), true);
        }
    }

    /** Names the data folder in a variable, because pgBackRest would copy an option into restore_command unescaped. */
    private Map<String, String> environment(final Path data) {
        final Map<String, String> environment = new HashMap<>(repository.environment());
        environment.put("PGBACKREST_PG1_PATH", data.toString());
        return environment;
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

    /** Chooses the base backup for a time, because pgBackRest itself would also take one with damaged pages. */
    private BaseBackup baseBefore(final Instant time) throws IOException, InterruptedException {
        final List<BaseBackup> earlier = repository.backups().stream()
                .filter(base -> base.stopped().getEpochSecond() < time.getEpochSecond())
                .toList();
        return BaseBackup.newestIntact(earlier)
                .orElseThrow(() -> new UserError("--until: there is no intact base backup before that time"));
    }

    private void writeDump(final Path target) throws IOException {
        if (Files.exists(target)) {
            throw new UserError(target + " exists, and this backup has a dump: name a new file");
        }
        PrivateFolder.createFile(target);
        try (OutputStream out = Files.newOutputStream(target)) {
            copyDump(out);
        } catch (final IOException | RuntimeException ex) {
            Files.delete(target);
            throw ex;
        }
    }

    private InputStream openDump() throws IOException {
        return Files.exists(backup.dumpFile())
                ? Files.newInputStream(backup.dumpFile())
                : new BackupCipher(key.get()).open(backup.encryptedDumpFile());
    }
}
