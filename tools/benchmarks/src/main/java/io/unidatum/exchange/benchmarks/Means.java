package io.unidatum.exchange.benchmarks;

import java.util.LinkedHashMap;
import java.util.Map;

/** Averages figures that are measured once per turn. */
public final class Means {
    private final Map<String, Mean> means = new LinkedHashMap<>();

    public void add(final String name, final double value, final String unit) {
        final Mean before = means.getOrDefault(name, new Mean(0, 0, unit));
        means.put(name, new Mean(before.sum + value, before.count + 1, unit));
    }

    /** Returns the mean of a figure, or NaN if it was never recorded. */
    public double of(final String name) {
        final Mean mean = means.get(name);
        return mean == null ? Double.NaN : mean.sum / mean.count;
    }

    /** Prints each mean as a {@code FIGURE} line. */
    public void printFigures() {
        means.forEach((name, mean) -> Figures.print(name, mean.sum / mean.count, mean.unit));
    }

    private record Mean(double sum, int count, String unit) {}
}
