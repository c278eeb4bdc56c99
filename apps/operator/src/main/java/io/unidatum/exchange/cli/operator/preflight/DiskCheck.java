package io.unidatum.exchange.cli.operator.preflight;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** Checks that the data folder is writable, and measures its free space and fsync latency. */
record DiskCheck(Path folder, Findings findings) {
    private static final String DISK = "disk";
    private static final String SYNC = "sync";
    private static final long GIB = 1L << 30;
    private static final long MIN_FREE_GIB = 20;
    private static final int BLOCK = 4_096;
    private static final int SYNCS = 64;
    private static final long SLOW_US = 10_000;
    private static final long TOO_QUICK_US = 15;

    void run(final boolean isNode, final int syncLevel) {
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            findings.fail(
                    DISK,
                    "DATA_DIR=" + folder
                            + " cannot be written by this user: create it, owned by the user that runs the exchange");
            return;
        }
        try {
            final long free = Files.getFileStore(folder).getUsableSpace() / GIB;
            if (free < MIN_FREE_GIB) {
                findings.warn(
                        DISK,
                        folder + " has " + free
                                + " GiB free: 'exchange manual capacity#what-an-order-costs' says what a node needs");
            } else {
                findings.ok(DISK, folder + " has " + free + " GiB free");
            }
            if (isNode) {
                sync(syncLevel);
            }
        } catch (final IOException ex) {
            findings.fail(DISK, folder + " cannot be used: " + ex.getMessage());
        }
    }

    private void sync(final int level) throws IOException {
        final long medianUs = medianSyncUs();
        final String took = "writing 4 KiB to the disk takes " + medianUs + " µs";
        if (level == 0) {
            findings.warn(
                    SYNC,
                    "FILE_SYNC_LEVEL=0: a power failure of all nodes at once can lose acknowledged orders. "
                            + "Remove the setting; " + took);
        } else if (medianUs > SLOW_US) {
            findings.warn(SYNC, took + ", and each order waits for it: use a faster disk");
        } else if (medianUs < TOO_QUICK_US) {
            findings.warn(SYNC, took + ": too fast for a disk that keeps data through a power failure");
        } else {
            findings.ok(SYNC, took);
        }
    }

    private long medianSyncUs() throws IOException {
        final Path file = Files.createTempFile(folder, "preflight", ".tmp");
        final long[] took = new long[SYNCS];
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (int i = 0; i < SYNCS; i++) {
                final long start = System.nanoTime();
                channel.write(ByteBuffer.allocate(BLOCK));
                channel.force(false);
                took[i] = System.nanoTime() - start;
            }
        } finally {
            Files.delete(file);
        }
        Arrays.sort(took);
        return TimeUnit.NANOSECONDS.toMicros(took[SYNCS / 2]);
    }
}
