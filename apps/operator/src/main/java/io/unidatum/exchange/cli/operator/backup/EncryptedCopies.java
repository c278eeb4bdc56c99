package io.unidatum.exchange.cli.operator.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uses restic to store an encrypted copy of each backup in a folder, on an SSH host or in S3. */
final class EncryptedCopies {
    private static final Logger LOGGER = LoggerFactory.getLogger(EncryptedCopies.class);
    private static final Duration SHORT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofHours(6);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final String HOST = "--host=exchange";

    private final Map<String, String> environment;
    private final Path marker;

    /** Creates an instance. The repository is not accessed until the first copy. */
    EncryptedCopies(final String repository, final Path passwordFile, final Path folder) {
        // The repository's address may contain a password, so the marker file is named after its hash.
        marker = folder.resolve(".repository-" + Integer.toHexString(repository.hashCode()));
        environment = Map.of("RESTIC_REPOSITORY", repository, "RESTIC_PASSWORD_FILE", passwordFile.toString());
    }

    /**
     * Copies a backup, of which restic uploads only the new data, and prunes the older copies.
     *
     * @param needed further files without which the backup cannot be restored.
     * @param maxBytes the size above which the oldest copies are deleted; 0 for no limit.
     */
    void add(final StoredBackup backup, final List<Path> needed, final Generations generations, final long maxBytes)
            throws IOException, InterruptedException {
        open();
        final List<String> command =
                with("backup", List.of(HOST, "--tag=" + OffSiteCopy.tagOf(backup), "--exclude=*.pgbackrest.tmp"));
        // The paths differ each time, so restic would find no parent, and read all base backups again.
        copies().stream()
                .filter(OffSiteCopy::hasDatabase)
                .reduce((older, newer) -> newer)
                .ifPresent(parent -> command.addAll(List.of("--parent", parent.id())));
        Stream.concat(backup.files().stream(), needed.stream()).forEach(path -> command.add(path.toString()));
        try {
            run(TIMEOUT, command);
        } finally {
            prune(generations, maxBytes);
        }
    }

    /**
     * Fails if restic is missing, or cannot open a repository that has earlier copies. It changes nothing.
     *
     * @return what could not be verified.
     */
    Optional<String> check() throws IOException, InterruptedException {
        run(SHORT_TIMEOUT, List.of("version"));
        try {
            run(SHORT_TIMEOUT, List.of("cat", "config", "--no-lock", "--no-cache"));
            return Optional.empty();
        } catch (final IOException closed) {
            if (Files.exists(marker)) {
                throw closed;
            }
            return Optional.of("restic cannot open it yet, and the first backup will try to create it");
        }
    }

    private void prune(final Generations generations, final long maxBytes) throws IOException, InterruptedException {
        final List<OffSiteCopy> copies = copies();
        final List<OffSiteCopy> expired = generations.expired(copies);
        forget(expired);
        copies.removeAll(expired);
        for (final OffSiteCopy copy : Generations.dispensable(copies)) {
            if (maxBytes == 0
                    || query("stats", "--mode", "raw-data").path("total_size").asLong() <= maxBytes) {
                return;
            }
            LOGGER.warn("event=backup_copy_deleted reason=space made={}", copy.time());
            forget(List.of(copy));
        }
    }

    private void forget(final List<OffSiteCopy> copies) throws IOException, InterruptedException {
        if (!copies.isEmpty()) {
            run(TIMEOUT, with("forget", copies.stream().map(OffSiteCopy::id).toList(), "--prune"));
        }
    }

    /** Returns the copies, oldest first. */
    private List<OffSiteCopy> copies() throws IOException, InterruptedException {
        final List<OffSiteCopy> copies = new ArrayList<>();
        query("snapshots").forEach(snapshot -> copies.add(OffSiteCopy.of(snapshot)));
        copies.sort(Comparator.comparing(OffSiteCopy::time));
        return copies;
    }

    /** Runs a query on the exchange's snapshots. The repository may hold others, too. */
    private JsonNode query(final String verb, final String... options) throws IOException, InterruptedException {
        final List<String> command = with(verb, List.of("--json", HOST), options);
        Stream.of(OffSiteCopy.PAIR, OffSiteCopy.NODES, OffSiteCopy.DATABASE)
                .forEach(tag -> command.add("--tag=" + tag));
        return MAPPER.readTree(run(TIMEOUT, command));
    }

    /**
     * Opens the repository, initialising it only if it has never been used. A repository that has disappeared may be on
     * an unmounted disk.
     */
    private void open() throws IOException, InterruptedException {
        try {
            // Remove stale locks left by a killed restic, which would block other commands. Active locks are kept.
            run(SHORT_TIMEOUT, List.of("unlock"));
        } catch (final IOException closed) {
            if (Files.exists(marker)) {
                throw new IOException(
                        closed.getMessage() + "; BACKUP_REPOSITORY has earlier copies, so it is not recreated. If they "
                                + "are lost for good, delete " + marker,
                        closed);
            }
            try {
                run(SHORT_TIMEOUT, List.of("init"));
                LOGGER.info("event=backup_repository_created");
            } catch (final IOException ex) {
                // Report both errors: the first reveals a wrong password, the second why initialisation failed.
                throw new IOException(closed.getMessage() + "; " + ex.getMessage(), ex);
            }
        }
        if (!Files.exists(marker)) {
            Files.createFile(marker);
        }
    }

    private static List<String> with(final String verb, final List<String> options, final String... rest) {
        final List<String> command = new ArrayList<>(List.of(verb));
        command.addAll(options);
        command.addAll(List.of(rest));
        return command;
    }

    private String run(final Duration timeout, final List<String> arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("restic", "--quiet"));
        command.addAll(arguments);
        return Program.output(command, environment, timeout);
    }
}
