package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A small tmpfs mount. Requires Linux and root privileges. */
public final class SmallDisk implements AutoCloseable {
    private final Path folder;

    private SmallDisk(final Path folder) {
        this.folder = folder;
    }

    /**
     * Mounts a disk, which the caller must close.
     *
     * @param folder the mount point; it is created if necessary.
     * @throws IllegalStateException if mounting fails.
     */
    public static SmallDisk mount(final Path folder, final int megabytes) {
        Unchecked.run(() -> Files.createDirectories(folder));
        ExternalCommands.run("mount -t tmpfs -o size=" + megabytes + "m tmpfs " + folder);
        return new SmallDisk(folder);
    }

    /** Returns the reason that a tmpfs cannot be mounted, or empty if it can. */
    public static Optional<String> unavailableReason() {
        try {
            final Path folder = Files.createTempDirectory("small-disk");
            try {
                mount(folder, 1).close();
                return Optional.empty();
            } finally {
                Files.deleteIfExists(folder);
            }
        } catch (final IOException | IllegalStateException ex) {
            return Optional.of("a small file system cannot be mounted here: " + ex.getMessage());
        }
    }

    @Override
    public void close() {
        ExternalCommands.tryToRun("umount -l " + folder);
    }
}
