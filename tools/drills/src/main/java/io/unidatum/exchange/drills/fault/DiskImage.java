package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A folder that is a disk of its own: a file system in a file, which can be made to stand still or to have little room.
 * Needs Linux, ext4 and the right to mount (root).
 */
public final class DiskImage implements AutoCloseable {
    private static final long MEGABYTE = 1 << 20;

    private final Path folder;
    private final Path image;

    private DiskImage(final Path folder) {
        this.folder = folder;
        image = imageOf(folder);
    }

    /**
     * Mounts it.
     *
     * @param folder to mount it at; made if it is not there.
     * @param megabytes that it holds. It takes as much only once it has been written to.
     * @return the disk, to be closed.
     * @throws IllegalStateException if the machine does not let it; the message says why.
     */
    public static DiskImage mount(final Path folder, final int megabytes) {
        final DiskImage disk = new DiskImage(folder);
        format(folder, megabytes);
        Commands.run("mount -o loop " + disk.image + " " + folder);
        return disk;
    }

    static Path imageOf(final Path folder) {
        return folder.resolveSibling(folder.getFileName() + ".image");
    }

    /** Makes a folder, and an empty file system in its image. */
    static void format(final Path folder, final int megabytes) {
        Unchecked.run(() -> {
            Files.createDirectories(folder);
            try (RandomAccessFile file = new RandomAccessFile(imageOf(folder).toFile(), "rw")) {
                file.setLength(megabytes * MEGABYTE);
            }
        });
        Commands.run("mkfs.ext4 -q -F -m 0 " + imageOf(folder));
    }

    /** Why disk images cannot be used here; empty if they can. */
    public static Optional<String> whyNot() {
        try {
            final Path folder = Files.createTempDirectory("disk-image");
            try (DiskImage disk = mount(folder, 8)) {
                stop(disk.folder);
                goOn(disk.folder);
                return Optional.empty();
            } finally {
                Files.deleteIfExists(folder);
            }
        } catch (final IOException | IllegalStateException ex) {
            return Optional.of("a disk cannot be made of a file here: " + ex.getMessage());
        }
    }

    /** From now on whoever writes waits. */
    static void stop(final Path folder) {
        Commands.run("fsfreeze -f " + folder);
    }

    /** What waits is written. */
    static void goOn(final Path folder) {
        Commands.run("fsfreeze -u " + folder);
    }

    /** Takes all room but a little. */
    static Path fill(final Path folder, final int megabytes) {
        final Path filler = folder.resolve("filler");
        Unchecked.run(() -> {
            final long bytes = Files.getFileStore(folder).getUsableSpace() - megabytes * MEGABYTE;
            if (bytes > 0) {
                Commands.run("fallocate -l " + bytes + " " + filler);
            }
        });
        return filler;
    }

    @Override
    public void close() {
        // Who waits for a disk that stands still cannot even be killed.
        Commands.tryToRun("fsfreeze -u " + folder);
        Commands.tryToRun("umount -l " + folder);
        Unchecked.run(() -> Files.deleteIfExists(image));
    }
}
