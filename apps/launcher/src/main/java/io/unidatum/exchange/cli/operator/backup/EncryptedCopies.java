package io.unidatum.exchange.cli.operator.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uses restic to store an encrypted copy of each backup in a folder, on an SSH host or in S3. */
final class EncryptedCopies {
    private static final Logger LOGGER = LoggerFactory.getLogger(EncryptedCopies.class);
    private static final Duration SHORT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofHours(6);
    private static final List<String> HOST_AND_TAG = List.of("--host", "exchange", "--tag", "exchange");

    private final Map<String, String> environment;
    private final Path marker;

    /** Creates an instance. The repository is not accessed until the first copy. */
    EncryptedCopies(final String repository, final Path passwordFile, final Path folder) {
        // The repository's address may contain a password, so the marker file is named after its hash.
        marker = folder.resolve(".repository-" + Integer.toHexString(repository.hashCode()));
        environment = Map.of("RESTIC_REPOSITORY", repository, "RESTIC_PASSWORD_FILE", passwordFile.toString());
    }

    /** Copies a backup to the repository and prunes all but the newest {@code kept} copies. */
    void add(final int kept, final Path... backup) throws IOException, InterruptedException {
        open();
        run(
                TIMEOUT,
                with(
                        "backup",
                        HOST_AND_TAG,
                        Stream.of(backup).map(Path::toString).toArray(String[]::new)));
        run(
                TIMEOUT,
                with("forget", HOST_AND_TAG, "--group-by", "host", "--keep-last", Integer.toString(kept), "--prune"));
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

    private void run(final Duration timeout, final List<String> arguments) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of("restic", "--quiet"));
        command.addAll(arguments);
        Program.run(command, environment, timeout);
    }
}
