package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.node.backup.NodeBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder that holds all backups and pgBackRest's repository. */
record BackupFolder(Path path) {
    private static final Pattern PART =
            Pattern.compile("(backup-\\d{8}-\\d{6}-\\d{3}Z)(\\.restore-point|\\.postgres(\\.gz\\.enc)?|\\.rehearsed)?");
    private static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(30);
    private static final long KIB = 1_024;

    /** Returns the backups, oldest first. */
    List<StoredBackup> backups() throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.map(file -> PART.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> name.group(1))
                    .distinct()
                    .sorted()
                    .map(name -> new StoredBackup(path.resolve(name)))
                    .toList();
        }
    }

    Optional<StoredBackup> newest(final Predicate<StoredBackup> condition) throws IOException {
        return backups().stream().filter(condition).reduce((older, newer) -> newer);
    }

    /** Keeps only the newest copies of the nodes, but leaves the pairs of {@code exchange backups} to that command. */
    void pruneManualBackups(final int kept) throws IOException {
        final boolean isScheduled = Files.exists(roundLock());
        NodeBackup.prune(path, kept, nodes -> isScheduled && new StoredBackup(nodes).isPair());
    }

    /** The file that {@code exchange backups} locks during a backup. It is never deleted. */
    Path roundLock() {
        return path.resolve(".round");
    }

    Path repository() {
        return path.resolve(PgBackRest.FOLDER);
    }

    long freeBytes() {
        return path.toFile().getUsableSpace();
    }

    long totalBytes() {
        return path.toFile().getTotalSpace();
    }

    /** Returns the disk space of all backups and the repository. */
    long usedBytes() throws IOException, InterruptedException {
        final List<Path> parts = new ArrayList<>();
        backups().forEach(backup -> parts.addAll(backup.files()));
        // 'du' fails if a file vanishes, as the temporary file of an arriving WAL segment does.
        final long repositoryBytes =
                Files.exists(repository()) ? usedBytes(List.of(repository()), "--exclude=*.pgbackrest.tmp") : 0;
        return usedBytes(parts) + repositoryBytes;
    }

    /** Measures files and folders with {@code du}, because Java knows neither of holes nor of shared blocks. */
    static long usedBytes(final List<Path> parts, final String... options) throws IOException, InterruptedException {
        if (parts.isEmpty()) {
            return 0;
        }
        final List<String> command = new ArrayList<>(List.of("du", "-sk"));
        command.addAll(List.of(options));
        parts.forEach(part -> command.add(part.toString()));
        return KIB
                * Program.output(command, Map.of(), MEASURE_TIMEOUT)
                        .lines()
                        .mapToLong(line -> Long.parseLong(line.split("\\s")[0]))
                        .sum();
    }

    /** Returns the time of the last clean rehearsal, or of the oldest backup if there was none. */
    Optional<Instant> unrehearsedSince() throws IOException {
        final Optional<StoredBackup> rehearsed = newest(StoredBackup::isRehearsed);
        return rehearsed.isPresent()
                ? Optional.of(Files.getLastModifiedTime(rehearsed.get().rehearsalFile())
                        .toInstant())
                : backups().stream().findFirst().map(StoredBackup::time);
    }
}
