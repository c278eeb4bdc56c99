package io.unidatum.exchange.benchmarks.ledger;

import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Accumulates the time that the ledger writer takes to reach each write step. */
public final class StepTimes {
    private static final Comparator<Enum<?>> IN_ORDER = Comparator.comparingInt(step -> step.ordinal());

    private final Map<Enum<?>, Long> nanos = new TreeMap<>(IN_ORDER);
    private long lastNs = System.nanoTime();

    /** Clears the measurements. */
    public synchronized void reset() {
        nanos.clear();
        lastNs = System.nanoTime();
    }

    /** Takes one of the adapter's {@code WriteStep}s. */
    synchronized void reached(final Enum<?> step) {
        final long nowNs = System.nanoTime();
        nanos.merge(step, nowNs - lastNs, Long::sum);
        lastNs = nowNs;
    }

    /** Formats the percentage of time spent before each step. */
    @Override
    public synchronized String toString() {
        final double all = nanos.values().stream().mapToLong(Long::longValue).sum();
        final StringJoiner text = new StringJoiner(", ");
        nanos.forEach((step, ns) -> {
            final String name = step.name().equals("BEFORE_POSITION") ? "WAITING" : step.name();
            text.add(String.format(Locale.ROOT, "%s %.1f %%", name, 100 * ns / all));
        });
        return text.toString();
    }
}
