package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.benchmarks.Memory;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Measures each process's resident memory and, for JVMs, the live objects and the maximum size of the heap. */
final class Heaps {
    private static final double MIB = 1 << 20;
    private static final long BUDGET_MIB = 16 * 1024;
    private static final long TIMEOUT_S = 120;
    private static final Pattern MAXIMUM = Pattern.compile("MaxHeapSize=(\\d+)");
    private static final Pattern USED = Pattern.compile("(?m)^(?!.*(?:Metaspace|class space)).*used (\\d+)([KM])");

    private Heaps() {}

    static void measure(final RunningExchange exchange, final Results results)
            throws IOException, InterruptedException {
        double total = 0;
        for (final Map.Entry<String, Long> process :
                new TreeMap<>(exchange.processes().all()).entrySet()) {
            final String name = process.getKey();
            final ProcessHandle handle = ProcessHandle.of(process.getValue()).orElseThrow();
            // Skip the launcher: the measurement includes descendants, so it would count all other processes again.
            if (!handle.parent().equals(Optional.of(ProcessHandle.current()))) {
                results.figure("resident." + name, Memory.mebibytes(List.of(handle.pid())), "MiB");
            }
            if (handle.info().command().orElse("").endsWith("/java")) {
                final double maximum = maximumMib(handle);
                total += maximum;
                results.figure("max_heap." + name, maximum, "MiB");
                results.figure("heap." + name, liveMib(handle), "MiB");
            }
        }
        results.figure("max_heap", total, "MiB");
        results.expect("all heaps together are at most 16 GiB", true, total <= BUDGET_MIB);
    }

    private static double maximumMib(final ProcessHandle jvm) throws IOException, InterruptedException {
        return Long.parseLong(MAXIMUM.matcher(jcmd(jvm, "VM.flags"))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1))
                / MIB;
    }

    private static double liveMib(final ProcessHandle jvm) throws IOException, InterruptedException {
        jcmd(jvm, "GC.run");
        return USED.matcher(jcmd(jvm, "GC.heap_info"))
                .results()
                .mapToDouble(used ->
                        Double.parseDouble(used.group(1)) / (used.group(2).equals("K") ? 1024 : 1))
                .reduce(Double::sum)
                .orElseThrow();
    }

    private static String jcmd(final ProcessHandle jvm, final String command) throws IOException, InterruptedException {
        final Path program = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        final Process process = new ProcessBuilder(program.toString(), Long.toString(jvm.pid()), command)
                .redirectErrorStream(true)
                .start();
        if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IOException("jcmd " + jvm.pid() + " " + command + " failed");
        }
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
