package io.unidatum.exchange.benchmarks;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/** Measures the duration of one {@code fdatasync}, the minimum latency that sync level 1 adds to an order. */
public final class Flush {
    /** Settings that make the exchange flush its writes to disk. */
    public static final Map<String, String> DURABLE = Map.of("FILE_SYNC_LEVEL", "1");

    private static final int WRITES = 500;
    private static final int WRITE_LENGTH = 128;

    private Flush() {}

    /** Returns whether the benchmark should run additional turns at sync level 1. */
    public static boolean isWanted(final Settings settings) {
        return !settings.word("DURABLE", "yes").equals("no") && baselineLevel(settings) == 0;
    }

    /** Returns the settings of the turns with which the durable ones are compared. */
    public static Map<String, String> baseline(final Settings settings) {
        return Map.of("FILE_SYNC_LEVEL", Integer.toString(baselineLevel(settings)));
    }

    /** Returns the sync level of the baseline: 0 unless the user sets another. */
    public static int baselineLevel(final Settings settings) {
        return settings.count("FILE_SYNC_LEVEL", 0, 0);
    }

    /** Returns the median time in µs to write and flush one order at the end of a sparse file. */
    public static double medianMicros(final Path folder) throws IOException {
        final Path path = folder.resolve("flushes");
        final Sample sample = new Sample();
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength((long) WRITES * WRITE_LENGTH);
            final byte[] order = new byte[WRITE_LENGTH];
            for (int i = 0; i < WRITES; i++) {
                Arrays.fill(order, (byte) i);
                final long startNs = System.nanoTime();
                file.write(order);
                file.getChannel().force(false);
                sample.latency(System.nanoTime() - startNs);
            }
        }
        Files.delete(path);
        return sample.micros(50);
    }
}
