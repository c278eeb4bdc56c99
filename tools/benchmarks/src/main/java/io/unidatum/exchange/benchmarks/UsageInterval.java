package io.unidatum.exchange.benchmarks;

import java.util.HashMap;
import java.util.Map;

/**
 * The CPU time and wake-ups of processes between two {@link ProcessorTimes}.
 *
 * @param threads by names such as {@code gateway/media-driver}. Threads of the same name are added up.
 */
public record UsageInterval(double seconds, Map<String, Usage> processes, Map<String, Usage> threads) {
    /** Returns the sum of all processes. */
    public Usage total() {
        return processes.values().stream().reduce(Usage.NONE, Usage::plus);
    }

    /** Returns the sum of all JIT compiler threads. */
    public Usage compilers() {
        return threads.entrySet().stream()
                .filter(thread -> thread.getKey().contains("-CompilerThre"))
                .map(Map.Entry::getValue)
                .reduce(Usage.NONE, Usage::plus);
    }

    /** Subtracts a baseline's usage, scaled to the length of this interval. */
    public UsageInterval netOf(final UsageInterval baseline) {
        final double factor = seconds / baseline.seconds;
        return new UsageInterval(
                seconds, subtract(processes, baseline.processes, factor), subtract(threads, baseline.threads, factor));
    }

    private static Map<String, Usage> subtract(
            final Map<String, Usage> used, final Map<String, Usage> baseline, final double factor) {
        final Map<String, Usage> net = new HashMap<>(used);
        baseline.forEach((name, usage) -> net.merge(name, usage.times(-factor), Usage::plus));
        return net;
    }
}
