package io.unidatum.exchange.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Stream;

/** Measures process memory as Linux's proportional set size (PSS), so that shared pages count once. */
public final class Memory {
    private static final double KIB_PER_MIB = 1024;

    private Memory() {}

    /** Returns the memory of the processes and their descendants, such as PostgreSQL's backends. */
    public static double mebibytes(final Collection<Long> pids) {
        return pids.stream()
                        .flatMap(pid -> ProcessHandle.of(pid).stream())
                        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                        .distinct()
                        .mapToLong(Memory::kibibytes)
                        .sum()
                / KIB_PER_MIB;
    }

    private static long kibibytes(final ProcessHandle process) {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(process.pid()), "smaps_rollup"))) {
            return lines.filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        } catch (final IOException | UncheckedIOException ex) {
            // The process has exited.
            return 0;
        }
    }
}
