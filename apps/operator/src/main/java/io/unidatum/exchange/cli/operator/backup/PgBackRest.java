package io.unidatum.exchange.cli.operator.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.unidatum.exchange.cli.settings.BackupSettings;
import io.unidatum.exchange.cli.settings.DataSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Runs pgBackRest on one encrypted repository. Thread safe. */
final class PgBackRest {
    /** The repository's name in the backup folder. */
    static final String FOLDER = "postgres";

    private static final String STANZA = "exchange";
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(5);
    private static final String LOCK_ERROR = "ERROR: [050]";
    private static final String OLD_TIMELINE_ERROR = "does not match pg_control timeline";
    private static final long FIRST_LOCK_PAUSE_MS = 250;
    private static final long MAX_LOCK_PAUSE_MS = 8_000;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /** The codes of {@code info} for a readable repository: in order, without a stanza, or without a backup. */
    private static final Set<Integer> READABLE = Set.of(0, 1, 2, 3);

    private final Map<String, String> environment = new HashMap<>();
    private final Path repository;

    /**
     * Creates an instance.
     *
     * @param repository the repository's folder, or null for the one that pgBackRest's own configuration names.
     * @param config pgBackRest's configuration file, or null for its default.
     */
    PgBackRest(final Path repository, final Path config, final String key) {
        this.repository = repository;
        // Variables keep the key off the command line, and PostgreSQL passes them on to its restore_command.
        environment.put("PGBACKREST_REPO1_CIPHER_TYPE", "aes-256-cbc");
        environment.put("PGBACKREST_REPO1_CIPHER_PASS", key);
        environment.put("PGBACKREST_LOG_LEVEL_FILE", "off");
        environment.put("PGBACKREST_LOG_LEVEL_CONSOLE", "off");
        environment.put("PGBACKREST_LOG_LEVEL_STDERR", "warn");
        environment.put(
                "PGBACKREST_STANZA", isExternal() ? System.getenv().getOrDefault("PGBACKREST_STANZA", STANZA) : STANZA);
        if (!isExternal()) {
            environment.put("PGBACKREST_REPO1_PATH", repository.toString());
            // Generations decide which base backups expire.
            environment.put("PGBACKREST_REPO1_RETENTION_FULL", "9999999");
        }
        if (config != null) {
            environment.put("PGBACKREST_CONFIG", config.toString());
        }
    }

    static PgBackRest of(final BackupSettings settings, final DataSettings data, final String key) {
        final Path repository =
                settings.isRepositoryExternal() ? null : settings.folder(data).resolve(FOLDER);
        return new PgBackRest(repository, settings.pgBackRestConfig(data), key);
    }

    boolean isExternal() {
        return repository == null;
    }

    Map<String, String> environment() {
        return Map.copyOf(environment);
    }

    /** Returns the base backups, oldest first. */
    List<BaseBackup> backups() throws IOException, InterruptedException {
        return BaseBackup.listOf(info());
    }

    /**
     * Prepares the repository for a database that is new, or has a new major version. Nothing is run otherwise, because
     * these commands need the lock that every arriving WAL segment holds, which a busy primary rarely leaves free.
     */
    void register(final String systemId) throws IOException, InterruptedException {
        final JsonNode databases = info().path("db");
        if (databases.isEmpty()) {
            runBetweenSegments("stanza-create");
        } else if (!systemId.equals(
                databases.path(databases.size() - 1).path("system-id").asText())) {
            runBetweenSegments("stanza-upgrade");
        }
    }

    /** Retries while the lock is taken. An unregistered database holds it only briefly, to be refused. */
    private void runBetweenSegments(final String command) throws IOException, InterruptedException {
        for (long pauseMs = FIRST_LOCK_PAUSE_MS; ; pauseMs *= 2) {
            try {
                run(QUERY_TIMEOUT, command);
                return;
            } catch (final IOException ex) {
                if (pauseMs > MAX_LOCK_PAUSE_MS || !Backups.reason(ex).contains(LOCK_ERROR)) {
                    throw ex;
                }
            }
            Thread.sleep(pauseMs);
        }
    }

    /** Takes a base backup from whichever server is the primary, and waits for its WAL to be archived. */
    void backUp(final boolean isFull, final Duration archiveTimeout) throws IOException, InterruptedException {
        final String[] arguments = {
            "backup",
            "--type=" + (isFull ? "full" : "incr"),
            "--start-fast",
            "--no-expire-auto",
            "--archive-timeout=" + archiveTimeout.toSeconds()
        };
        try {
            run(DatabaseBackups.COPY_TIMEOUT, arguments);
        } catch (final IOException ex) {
            if (!Backups.reason(ex).contains(OLD_TIMELINE_ERROR)) {
                throw ex;
            }
            // A promoted server's control file names the old timeline until its first checkpoint ends, which can take
            // minutes. pgBackRest read that file before it forced a checkpoint, so a second attempt need not wait.
            run(DatabaseBackups.COPY_TIMEOUT, arguments);
        }
    }

    /** Deletes a base backup and its increments. */
    void expire(final BaseBackup backup) throws IOException, InterruptedException {
        run(DatabaseBackups.COPY_TIMEOUT, "expire", "--set=" + backup.label());
    }

    /** Lists the names in a folder of the WAL archive. */
    List<String> listArchive(final String path) throws IOException, InterruptedException {
        return list("archive", path);
    }

    /** Whether a base backup's folder is there; {@link #backups} only reads an index. */
    boolean hasManifest(final BaseBackup backup) throws IOException, InterruptedException {
        return list("backup", backup.label()).stream().anyMatch(name -> name.startsWith("backup.manifest"));
    }

    private List<String> list(final String area, final String path) throws IOException, InterruptedException {
        return run(QUERY_TIMEOUT, "repo-ls", area + "/" + environment.get("PGBACKREST_STANZA") + "/" + path)
                .lines()
                .toList();
    }

    /** The folder of the WAL archive. The repository must not be external. */
    Path archiveFolder() {
        return repository.resolve("archive").resolve(STANZA);
    }

    /** Returns the files and folders of the repository that recovery to a restore point reads. */
    List<Path> filesFor(final RestorePoint point) throws IOException, InterruptedException {
        final Path backupFolder = repository.resolve("backup").resolve(STANZA);
        final List<Path> files = new ArrayList<>();
        for (final String suffix : List.of("", ".copy")) {
            files.add(backupFolder.resolve("backup.info" + suffix));
            files.add(archiveFolder().resolve("archive.info" + suffix));
        }
        final List<BaseBackup> chain = chainOf(point);
        chain.forEach(backup -> files.add(backupFolder.resolve(backup.label())));
        final BaseBackup base = chain.get(0);
        for (final String name : listArchive(base.archiveId())) {
            if (name.endsWith(".history") || name.compareTo(WalArchive.folderOf(base.firstWal())) >= 0) {
                files.add(archiveFolder().resolve(base.archiveId()).resolve(name));
            }
        }
        return files;
    }

    /** Returns a restore point's base backup, followed by those that it depends on. */
    List<BaseBackup> chainOf(final RestorePoint point) throws IOException, InterruptedException {
        final List<BaseBackup> chain = BaseBackup.chain(backups(), point.base());
        if (chain.isEmpty()) {
            throw new IOException("pgBackRest's repository has no base backup " + point.base());
        }
        return chain;
    }

    private JsonNode info() throws IOException, InterruptedException {
        // 'info' exits with 0 even if it cannot read the repository, and quotes what it failed to decrypt unescaped.
        final String json = run(QUERY_TIMEOUT, "info", "--output=json").replaceAll("\\p{Cntrl}", "");
        final JsonNode stanza = MAPPER.readTree(json).path(0);
        if (!READABLE.contains(stanza.at("/status/code").asInt(-1))) {
            final String reason = stanza.at("/repo/0/status/message")
                    .asText()
                    .lines()
                    .findFirst()
                    .orElse("");
            throw new IOException(
                    "pgBackRest's repository is unreadable, or BACKUP_KEY_FILE is not its key: " + reason);
        }
        return stanza;
    }

    private String run(final Duration timeout, final String... arguments) throws IOException, InterruptedException {
        return Program.output(
                Stream.concat(Stream.of("pgbackrest"), Stream.of(arguments)).toList(), environment, timeout);
    }
}
