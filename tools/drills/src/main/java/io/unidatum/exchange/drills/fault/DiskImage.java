package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A loop-mounted file system that can be frozen or filled. Requires Linux, ext4 and root privileges. */
public final class DiskImage implements AutoCloseable {
    private static final long MEGABYTE = 1 << 20;

    private final Path folder;
    private final Path image;

    private DiskImage(final Path folder) {
        this.folder = folder;
        image = imageOf(folder);
    }

    /**
     * Creates and mounts a disk, which the caller must close.
     *
     * @param folder the mount point; it is created if necessary.
     * @param megabytes the capacity; the image file is sparse.
     * @throws IllegalStateException if formatting or mounting fails.
     */
    public static DiskImage mount(final Path folder, final int megabytes) {
        final DiskImage disk = new DiskImage(folder);
        format(folder, megabytes);
        ExternalCommands.run("mount -o loop " + disk.image + " " + folder);
        return disk;
    }

    static Path imageOf(final Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".image");
    }

    /** Creates the mount point and an image with an empty file system. */
    static void format(final Path folder, final int megabytes) {
        Unchecked.run(() -> {
            Files.createDirectories(folder);
            try (RandomAccessFile file = new RandomAccessFile(imageOf(folder).toFile(), "rw")) {
                file.setLength(megabytes * MEGABYTE);
            }
        });
        ExternalCommands.run("mkfs.ext4 -q -F -m 0 " + imageOf(folder));
    }

    /** Returns the reason that disk images are unsupported, or empty if they work. */
    public static Optional<String> unavailableReason() {
        try {
            final Path folder = Files.createTempDirectory("disk-image");
            try (DiskImage disk = mount(folder, 8)) {
                stop(disk.folder);
                thaw(disk.folder);
                return Optional.empty();
            } finally {
                Files.deleteIfExists(folder);
            }
        } catch (final IOException | IllegalStateException ex) {
            return Optional.of("a disk cannot be made of a file here: " + ex.getMessage());
        }
    }

    /** Freezes the file system, so that all writes block. */
    static void stop(final Path folder) {
        ExternalCommands.run("fsfreeze -f " + folder);
    }

    /** Thaws the file system, so that blocked writes proceed. */
    static void thaw(final Path folder) {
        ExternalCommands.run("fsfreeze -u " + folder);
    }

    /** Fills the disk until only {@code megabytes} are free, and returns the filler file. */
    static Path fill(final Path folder, final int megabytes) {
        final Path filler = folder.resolve("filler");
        Unchecked.run(() -> {
            final long bytes = Files.getFileStore(folder).getUsableSpace() - megabytes * MEGABYTE;
            if (bytes > 0) {
                ExternalCommands.run("fallocate -l " + bytes + " " + filler);
            }
        });
        return filler;
    }

    @Override
    public void close() {
        // Thaw first: a process blocked on a frozen disk cannot be killed.
        ExternalCommands.tryToRun("fsfreeze -u " + folder);
        ExternalCommands.tryToRun("umount -l " + folder);
        Unchecked.run(() -> Files.deleteIfExists(image));
    }
}
