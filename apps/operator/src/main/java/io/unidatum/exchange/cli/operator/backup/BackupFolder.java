package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.node.backup.NodeBackup;
import io.unidatum.exchange.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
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
    private static final Pattern PART = Pattern.compile(
            "(backup-\\d{8}-\\d{6}-\\d{3}Z)(\\.restore-point|\\.postgres(\\.gz\\.enc|\\.sha256)?" + "|\\.rehearsed)?");
    private static final Duration MEASURE_TIMEOUT = Duration.ofMinutes(30);
    private static final String COMPLETE = ".complete";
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

    boolean hasEncryptedBackups() throws IOException {
        return Files.exists(repository().resolve("archive"))
                || newest(StoredBackup::isEncrypted).isPresent();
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

    /** Records the time of a backup of which all parts have succeeded, including the off-site copy. */
    void markComplete(final Instant time) throws IOException {
        DurableFiles.replace(path.resolve(COMPLETE), (time + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Returns the time of the newest complete backup that is still there. A folder without such a record gets one for
     * its newest pair, so that later pairs count only if they are complete.
     */
    Optional<Instant> newestComplete() throws IOException {
        final Optional<Instant> pair = newest(StoredBackup::isPair).map(StoredBackup::time);
        if (pair.isEmpty()) {
            return pair;
        }
        final Path record = path.resolve(COMPLETE);
        if (!Files.exists(record)) {
            markComplete(pair.get());
        }
        try {
            final Instant complete = Instant.parse(Files.readString(record).strip());
            return Optional.of(complete.isBefore(pair.get()) ? complete : pair.get());
        } catch (final DateTimeParseException ex) {
            throw new IOException(record + " is damaged: delete it", ex);
        }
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
        if (rehearsed.isPresent()) {
            return Optional.of(
                    Files.getLastModifiedTime(rehearsed.get().rehearsalFile()).toInstant());
        }
        // The oldest backup moves on as backups are pruned, whereas the lock's file keeps the time of the first round.
        final Stream<Instant> firstRound = Files.exists(roundLock())
                ? Stream.of(Files.getLastModifiedTime(roundLock()).toInstant())
                : Stream.empty();
        return Stream.concat(firstRound, backups().stream().map(StoredBackup::time))
                .min(Instant::compareTo);
    }
}
