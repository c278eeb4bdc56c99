package io.unidatum.exchange.cli.run;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.cli.running.LocalDataFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Creates, locks and erases the data folder of a local exchange, and records its settings there. */
record RunFolder(LocalDataFolder folder) {
    /**
     * Creates the folder, its marker file and its standard subfolders.
     *
     * @throws UserError if it is not writable or contains unrelated files.
     */
    void create() {
        try {
            Files.createDirectories(folder.root());
        } catch (final IOException ex) {
            throw cannotWrite();
        }
        if (!Files.isWritable(folder.root())) {
            throw cannotWrite();
        }
        if (!folder.isOurs()) {
            requireEmpty();
        }
        protect();
        try {
            Files.writeString(
                    folder.marker(),
                    "This folder holds the state of an exchange. 'make -f Makefile.exchange clean' erases it.\n");
            Files.createDirectories(folder.logs());
            Files.createDirectories(folder.runtime());
            Files.createDirectories(folder.binaries());
        } catch (final IOException ex) {
            throw cannotWrite();
        }
    }

    /** Earlier releases have left files here that all users can read. */
    private void protect() {
        try {
            Files.setPosixFilePermissions(folder.root(), PosixFilePermissions.fromString("rwx------"));
        } catch (final IOException | UnsupportedOperationException ex) {
            LoggerFactory.getLogger(RunFolder.class).warn("other users may be able to read DATA_DIR={}", folder.root());
        }
    }

    /** Locks the folder until this process exits. Returns empty if it is already locked. */
    Optional<FileLock> lock() {
        try {
            final FileChannel channel = FileChannel.open(
                    folder.runtime().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            final Optional<FileLock> lock = Optional.ofNullable(channel.tryLock());
            if (lock.isEmpty()) {
                channel.close();
            }
            return lock;
        } catch (final OverlappingFileLockException ex) {
            return Optional.empty();
        } catch (final IOException ex) {
            throw cannotWrite();
        }
    }

    /**
     * Erases the folder with everything in it. Links are removed, not followed.
     *
     * @throws UserError if it is not an exchange's, or something in it cannot be removed.
     */
    void erase() {
        if (!folder.isOurs()) {
            throw new UserError(folder.root() + " was not erased: it has no file "
                    + folder.marker().getFileName() + ", so it may not belong to an exchange");
        }
        try (Stream<Path> paths = Files.walk(folder.root())) {
            final List<Path> all = paths.sorted(Comparator.reverseOrder()).toList();
            for (final Path path : all) {
                // Delete the marker last, so that an interrupted erase can be repeated.
                if (!path.equals(folder.root()) && !path.equals(folder.marker())) {
                    Files.delete(path);
                }
            }
            Files.delete(folder.marker());
            Files.delete(folder.root());
        } catch (final IOException ex) {
            throw new UserError(folder.root() + " cannot be erased: " + ex.getMessage());
        }
    }

    /** Writes the settings at start-up. They must not include secrets. */
    void writeSettings(final Map<String, String> settings) {
        try {
            Files.writeString(
                    folder.settings(),
                    new TreeMap<>(settings)
                            .entrySet().stream()
                                    .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                                    .collect(Collectors.joining()));
        } catch (final IOException ex) {
            throw new UserError("the file " + folder.settings() + " cannot be written");
        }
    }

    /** Deletes the settings file after the exchange has stopped. */
    void deleteSettings() {
        try {
            Files.deleteIfExists(folder.settings());
        } catch (final IOException ex) {
            throw new UserError("the file " + folder.settings() + " cannot be removed");
        }
    }

    private void requireEmpty() {
        // Only the user can tell a restored folder from a production host's, which must not get test accounts.
        if (Files.isDirectory(folder.root().resolve("node-0"))) {
            throw new UserError(
                    "DATA_DIR=" + folder.root() + " holds nodes that 'run' did not create, as after a restore: to "
                            + "run them in development, create the empty file " + folder.marker());
        }
        try (Stream<Path> entries = Files.list(folder.root())) {
            // Allow a secrets folder, because keys may have been generated in advance.
            if (entries.anyMatch(entry -> !entry.getFileName().toString().equals("secrets"))) {
                throw new UserError(
                        "DATA_DIR=" + folder.root() + " holds other files: set DATA_DIR to a folder of its own");
            }
        } catch (final IOException ex) {
            throw cannotWrite();
        }
    }

    private UserError cannotWrite() {
        return new UserError("DATA_DIR=" + folder.root() + " cannot be written: set DATA_DIR to another folder");
    }
}
