package io.unidatum.exchange.cli.running;

import io.unidatum.exchange.cli.base.UserError;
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
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The layout of the folder that holds all data of a local exchange.
 *
 * @param root the absolute path of the folder.
 */
public record LocalDataFolder(Path root) {
    private static final String MARKER = ".exchange-data";

    /** The folder of the processes' logs. */
    public Path logs() {
        return root.resolve("logs");
    }

    public Path log(final String process) {
        return logs().resolve(process + ".log");
    }

    /** The folder for runtime files, such as the pid file and the lock. */
    public Path runtime() {
        return root.resolve("run");
    }

    /** The file that lists the processes. */
    public Path pidFile() {
        return runtime().resolve("pids");
    }

    /** The file with the settings of the running exchange. */
    public Path settings() {
        return runtime().resolve("settings");
    }

    /** The file that records how the cluster was bootstrapped. */
    public Path bootstrapMark() {
        return runtime().resolve("bootstrapped");
    }

    /** Returns the content of the {@link #bootstrapMark} file. */
    public static String bootstrapLine(final List<String> publicKeys, final boolean testAccounts) {
        return "1 " + String.join(" ", publicKeys) + " " + testAccounts;
    }

    /** Returns whether the exchange was set up without test accounts, and may therefore hold real orders and funds. */
    public boolean isProduction() {
        try {
            return Files.exists(bootstrapMark())
                    && Files.readString(bootstrapMark()).strip().endsWith(" false");
        } catch (final IOException ex) {
            return true;
        }
    }

    /** The folder of the embedded servers' binaries. */
    public Path binaries() {
        return root.resolve("embedded");
    }

    /**
     * Creates the folder, its marker file and its standard subfolders.
     *
     * @throws UserError if it is not writable or contains unrelated files.
     */
    public void create() {
        try {
            Files.createDirectories(root);
        } catch (final IOException ex) {
            throw cannotWrite();
        }
        if (!Files.isWritable(root)) {
            throw cannotWrite();
        }
        if (!isOurs()) {
            requireEmpty();
        }
        protect();
        try {
            Files.writeString(
                    root.resolve(MARKER),
                    "This folder holds the state of an exchange. 'make -f Makefile.exchange clean' erases it.\n");
            Files.createDirectories(logs());
            Files.createDirectories(runtime());
            Files.createDirectories(binaries());
        } catch (final IOException ex) {
            throw cannotWrite();
        }
    }

    /** Earlier releases have left files here that all users can read. */
    private void protect() {
        try {
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        } catch (final IOException | UnsupportedOperationException ex) {
            LoggerFactory.getLogger(LocalDataFolder.class).warn("other users may be able to read DATA_DIR={}", root);
        }
    }

    /** Returns whether the folder contains the marker file of an exchange. */
    public boolean isOurs() {
        return Files.exists(root.resolve(MARKER));
    }

    /** Locks the folder until this process exits. Returns empty if it is already locked. */
    public Optional<FileLock> lock() {
        try {
            final FileChannel channel =
                    FileChannel.open(runtime().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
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
    public void erase() {
        if (!isOurs()) {
            throw new UserError(
                    root + " was not erased: it has no file " + MARKER + ", so it may not belong to an exchange");
        }
        try (Stream<Path> paths = Files.walk(root)) {
            final List<Path> all = paths.sorted(Comparator.reverseOrder()).toList();
            for (final Path path : all) {
                // Delete the marker last, so that an interrupted erase can be repeated.
                if (!path.equals(root) && !path.equals(root.resolve(MARKER))) {
                    Files.delete(path);
                }
            }
            Files.delete(root.resolve(MARKER));
            Files.delete(root);
        } catch (final IOException ex) {
            throw new UserError(root + " cannot be erased: " + ex.getMessage());
        }
    }

    private void requireEmpty() {
        // Only the user can tell a restored folder from a production host's, which must not get test accounts.
        if (Files.isDirectory(root.resolve("node-0"))) {
            throw new UserError("DATA_DIR=" + root + " holds nodes that 'run' did not create, as after a restore: to "
                    + "run them in development, create the empty file " + root.resolve(MARKER));
        }
        try (Stream<Path> entries = Files.list(root)) {
            // Allow a secrets folder, because keys may have been generated in advance.
            if (entries.anyMatch(entry -> !entry.getFileName().toString().equals("secrets"))) {
                throw new UserError("DATA_DIR=" + root + " holds other files: set DATA_DIR to a folder of its own");
            }
        } catch (final IOException ex) {
            throw cannotWrite();
        }
    }

    private UserError cannotWrite() {
        return new UserError("DATA_DIR=" + root + " cannot be written: set DATA_DIR to another folder");
    }
}
