package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.ProcessorTimes;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What an exchange uses while nobody trades. */
record IdleCost(double processors, double switchesPerSecond) {
    /** Watches the processes, given by name, for a time, and prints their shares. */
    static IdleCost measure(final Map<String, Long> pids, final long durationNs)
            throws IOException, InterruptedException {
        final ProcessorTimes times = ProcessorTimes.read(pids);
        final KernelCounters before = KernelCounters.read();
        final long startNs = System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(durationNs);
        final double switches = KernelCounters.read().since(before).switches() * 1e9 / (System.nanoTime() - startNs);
        System.out.printf(Locale.ROOT, "  %-7s %,.0f context switches a second%n", "idle", switches);
        return new IdleCost(ProcessorTimes.read(pids).printShares(times), switches);
    }

    void addTo(final Map<Figure, Double> figures) {
        figures.put(new Figure("idle_switches_per_second", "1/s"), switchesPerSecond);
        figures.put(new Figure("idle_processors", "processors"), processors);
    }
}
