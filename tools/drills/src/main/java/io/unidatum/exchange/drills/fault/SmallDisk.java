package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A folder that is a small file system of its own, in memory. Needs Linux and the right to mount (root). */
public final class SmallDisk implements AutoCloseable {
    private final Path folder;

    private SmallDisk(final Path folder) {
        this.folder = folder;
    }

    /**
     * Mounts it.
     *
     * @param folder to mount it at; made if it is not there.
     * @return the disk, to be closed.
     * @throws IllegalStateException if the machine does not let it; the message says why.
     */
    public static SmallDisk mount(final Path folder, final int megabytes) {
        Unchecked.run(() -> Files.createDirectories(folder));
        Commands.run("mount -t tmpfs -o size=" + megabytes + "m tmpfs " + folder);
        return new SmallDisk(folder);
    }

    /** Why such a file system cannot be mounted here; empty if it can. */
    public static Optional<String> whyNot() {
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
        Commands.tryToRun("umount -l " + folder);
    }
}
