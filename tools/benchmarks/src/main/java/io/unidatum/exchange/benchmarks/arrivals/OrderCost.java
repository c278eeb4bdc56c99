package io.unidatum.exchange.benchmarks.arrivals;

import io.unidatum.exchange.benchmarks.Usage;
import io.unidatum.exchange.benchmarks.UsageInterval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The exchange's cost for the orders of one load. The gross cost is its whole usage during the load. The net cost
 * excludes its usage over the same time at rest. The net cost can be negative for a process that does little for
 * orders.
 */
record OrderCost(long orders, UsageInterval loaded, UsageInterval atRest) {
    private static final int LISTED_THREADS = 16;
    private static final String HEADING = "  %-36s %10s %10s %10s %10s %14s %14s";
    private static final String ROW = "  %-36s %,10.1f %,10.1f %10.2f %10.2f %,14.1f %,14.0f";

    Usage gross() {
        return perOrder(loaded.total());
    }

    Usage net() {
        return perOrder(loaded.netOf(atRest).total());
    }

    /** Returns the part of the gross cost that a longer warm-up would remove. */
    Usage compilers() {
        return perOrder(loaded.compilers());
    }

    /** Returns the lines of a table with the total, every process, and the threads with the highest net cost. */
    List<String> table(final String name) {
        final UsageInterval net = loaded.netOf(atRest);
        final List<String> lines = new ArrayList<>();
        lines.add(HEADING.formatted(
                name + ", per order", "CPU us", "net", "wake-ups", "net", "at rest: ms/s", "wake-ups/s"));
        lines.add(row("all processes", loaded.total(), net.total(), atRest.total()));
        rows(loaded.processes(), net.processes(), atRest.processes()).forEach(lines::add);
        rows(loaded.threads(), net.threads(), atRest.threads())
                .limit(LISTED_THREADS)
                .forEach(lines::add);
        return lines;
    }

    private Stream<String> rows(
            final Map<String, Usage> gross, final Map<String, Usage> net, final Map<String, Usage> resting) {
        return gross.keySet().stream()
                .sorted(Comparator.comparingDouble(name -> -net.get(name).cpuMicros()))
                .map(name -> row(name, gross.get(name), net.get(name), resting.getOrDefault(name, Usage.NONE)));
    }

    private String row(final String name, final Usage gross, final Usage net, final Usage resting) {
        final Usage perSecond = resting.times(1 / atRest.seconds());
        return String.format(
                Locale.ROOT,
                ROW,
                name,
                perOrder(gross).cpuMicros(),
                perOrder(net).cpuMicros(),
                perOrder(gross).wakeUps(),
                perOrder(net).wakeUps(),
                perSecond.cpuMicros() / 1e3,
                perSecond.wakeUps());
    }

    private Usage perOrder(final Usage usage) {
        return usage.times(1.0 / orders);
    }
}
