package io.unidatum.exchange.benchmarks.retention;

import io.unidatum.exchange.runtime.Daemons;
import java.io.File;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Ends the benchmark before it fills the disk, and records the most space that it has used. Thread safe. */
final class DiskWatch implements AutoCloseable {
    static final double GB = 1e9;

    private static final long RESERVE = 3_000_000_000L;

    private final ScheduledExecutorService thread = Executors.newScheduledThreadPool(1, Daemons.named("disk-watch"));
    private final File folder;
    private final long freeAtStart;
    private volatile long leastFree;

    DiskWatch(final Path path) {
        folder = path.toFile();
        freeAtStart = folder.getUsableSpace();
        leastFree = freeAtStart;
        thread.scheduleWithFixedDelay(this::check, 0, 1, TimeUnit.SECONDS);
    }

    /**
     * Exits the process unless the folder's disk has {@code bytes} free in addition to {@code RESERVE}. Shutdown hooks
     * do the cleanup.
     */
    static void require(final Path folder, final long bytes) {
        final long free = folder.toFile().getUsableSpace();
        if (free < bytes + RESERVE) {
            System.out.printf(
                    Locale.ROOT,
                    "FAILED: %s has %.1f GB free, but needs %.1f GB: lower TRADES or set FOLDER%n",
                    folder,
                    free / GB,
                    (bytes + RESERVE) / GB);
            System.exit(1);
        }
    }

    /** The largest decrease of free space so far, whichever process caused it. */
    long peakBytes() {
        return freeAtStart - leastFree;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void check() {
        leastFree = Math.min(leastFree, folder.getUsableSpace());
        require(folder.toPath(), 0);
    }
}
