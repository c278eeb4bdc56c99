package io.unidatum.exchange.drills.fault;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.agrona.IoUtil;

/**
 * A {@link DiskImage} that supports simulated power cuts, in which some or all unflushed writes are lost, including
 * writes to memory-mapped files. The image is accessed through a small FUSE program that emulates a disk's write cache.
 * Requires Linux, root, a C compiler and libfuse 3 with its headers. Not thread safe.
 */
public final class VolatileDisk implements AutoCloseable {
    private static final String PROGRAM = "write-cache";
    private static final String FUSE_HEADERS = "/usr/include/fuse3";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path folder;
    private final Path image;
    private final Path device;
    private final Path program;
    private final Random random;
    private Process cache;
    private Process flusher;

    private VolatileDisk(final Path folder, final long seed) {
        this.folder = folder;
        image = DiskImage.imageOf(folder);
        device = folder.resolveSibling(folder.getFileName() + ".device");
        program = folder.resolveSibling(PROGRAM);
        random = new Random(seed);
    }

    /**
     * The state of the write cache at a power cut.
     *
     * @param lost the number of sectors that did not reach the disk.
     * @param written the number of sectors written since the last flush.
     */
    record Loss(long lost, long written) {}

    /**
     * Creates and mounts a disk.
     *
     * @throws IllegalStateException if a set-up step fails.
     */
    public static VolatileDisk mount(final Path folder, final int megabytes, final long seed) {
        final VolatileDisk disk = new VolatileDisk(folder, seed);
        try {
            DiskImage.format(folder, megabytes);
            if (!Files.exists(disk.program)) {
                ExternalCommands.compile(
                        PROGRAM, disk.program, "-I" + FUSE_HEADERS + " -D_FILE_OFFSET_BITS=64 -lfuse3");
            }
            disk.switchOn();
        } catch (final IllegalStateException ex) {
            disk.close();
            throw ex;
        }
        return disk;
    }

    /**
     * Describes a missing prerequisite, if any. This does not run the FUSE program, so a bug in that program fails the
     * drill instead of causing it to be skipped.
     */
    public static Optional<String> unavailableReason() {
        if (!Files.exists(Path.of(FUSE_HEADERS, "fuse.h")) || !Files.isWritable(Path.of("/dev/fuse"))) {
            return Optional.of("a disk that loses power needs /dev/fuse and libfuse3-dev");
        }
        return Preload.unavailableReason().or(DiskImage::unavailableReason);
    }

    /** Moves a folder, which must not be in use, to this disk and leaves a symbolic link in its place. */
    public void takeOver(final Path other) {
        ExternalCommands.run("mv " + other + " " + folder);
        ExternalCommands.run("ln -s " + folder.resolve(other.getFileName()) + " " + other);
        ExternalCommands.run("sync -f " + folder);
    }

    /** Schedules the power cut for one of the next flushes. */
    void beginToFail() {
        ExternalCommands.run("kill -USR1 " + cache.pid());
        // Force flushes, as an idle disk would get none. This is realistic: the kernel may write back at any time.
        flusher = start("sh", "-c", "while sync -f \"$0\"; do :; done", folder.toString());
    }

    /** Waits for the power cut. All I/O on the disk then blocks until {@link #switchOff}. */
    Loss awaitFailure() {
        final BufferedReader output = cache.inputReader(StandardCharsets.US_ASCII);
        return Unchecked.get(() -> {
            Await.until("the disk of " + folder + " has lost its power", TIMEOUT, output::ready);
            final String[] counts = output.readLine().split(" ");
            return new Loss(Long.parseLong(counts[0]), Long.parseLong(counts[1]));
        });
    }

    /** Makes all pending and future I/O on the disk fail. */
    void switchOff() {
        for (final Process process : new Process[] {cache, flusher}) {
            if (process != null) {
                process.destroyForcibly();
            }
        }
    }

    /** Remounts the disk, which discards the page cache. All processes that use it must have been killed. */
    void switchOnAgain() {
        Await.until("nobody uses " + folder, TIMEOUT, () -> ExternalCommands.tryToRun("umount " + folder));
        ExternalCommands.run("umount -l " + device);
        switchOn();
    }

    @Override
    public void close() {
        // Thaw first: a process blocked on a frozen disk cannot be killed.
        ExternalCommands.tryToRun("fsfreeze -u " + folder);
        switchOff();
        ExternalCommands.tryToRun("umount -l " + folder);
        ExternalCommands.tryToRun("umount -l " + device);
        IoUtil.deleteIfExists(image.toFile());
    }

    private void switchOn() {
        ExternalCommands.run("touch " + device);
        cache = start(program.toString(), image.toString(), device.toString(), Integer.toString(random.nextInt()));
        Await.until(device + " shows the image", TIMEOUT, () -> {
            if (!cache.isAlive()) {
                throw new IllegalStateException("FUSE cannot mount " + device);
            }
            return Files.size(device) > 0;
        });
        ExternalCommands.run("mount -o loop,errors=remount-ro,noinit_itable " + device + " " + folder);
    }

    private static Process start(final String... words) {
        try {
            return new ProcessBuilder(words)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (final IOException ex) {
            throw new IllegalStateException(words[0] + " cannot be run: " + ex.getMessage(), ex);
        }
    }
}
