package io.unidatum.exchange.benchmarks.ledger;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The CPU time used by this process and by a PostgreSQL server. Unlike wall time, it is comparable between runs on a
 * busy machine.
 *
 * @param ownNs the CPU time of this process.
 * @param serverNs the CPU time of the server processes that are still running.
 */
record Cpu(long ownNs, long serverNs) {
    /** Reads the processor time taken so far. */
    static Cpu now(final Path dataFolder) throws IOException {
        final long pid = Long.parseLong(
                Files.readAllLines(dataFolder.resolve("postmaster.pid")).get(0));
        final ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
        final long serverNs = Stream.concat(Stream.of(server), server.descendants())
                .mapToLong(process ->
                        process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L))
                .sum();
        final long ownNs = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
        return new Cpu(ownNs, serverNs);
    }

    /** Formats the CPU time per row since an earlier reading. */
    String since(final Cpu before, final long rows) {
        return String.format(
                Locale.ROOT,
                "processor time a row: adapter %.2f us, server %.2f us",
                (ownNs - before.ownNs) / 1e3 / rows,
                (serverNs - before.serverNs) / 1e3 / rows);
    }
}
