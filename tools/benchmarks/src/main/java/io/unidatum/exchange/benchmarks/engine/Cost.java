package io.unidatum.exchange.benchmarks.engine;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The resources and results of a series of commands. Times are in ns. */
final class Cost {
    /** The wall time of each log entry. */
    final Histogram entries = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);

    long accepted;
    long orders;
    long cpu;
    long wall;
    long allocatedBytes;
    long logBytes;
    long journalBytes;

    /** The CPU time for only reading the same log and copying as many bytes into a journal. */
    long floorCpu;

    double perCommand(final long total) {
        return (double) total / accepted;
    }
}
