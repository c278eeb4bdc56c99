package io.unidatum.exchange.benchmarks;

import java.util.Arrays;

/** The median, minimum and maximum of a value over several turns. */
public final class Spread {
    private final double[] values;
    private int count;

    public Spread(final int turns) {
        values = new double[turns];
    }

    public void add(final double value) {
        values[count++] = value;
    }

    public double median() {
        final double[] sorted = sorted();
        return (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
    }

    public double min() {
        return sorted()[0];
    }

    public double max() {
        return sorted()[count - 1];
    }

    /** Prints the median as a figure, and the extremes as figures with the suffixes {@code _min} and {@code _max}. */
    public void print(final String name, final String unit) {
        Figures.print(name, median(), unit);
        Figures.print(name + "_min", min(), unit);
        Figures.print(name + "_max", max(), unit);
    }

    private double[] sorted() {
        final double[] sorted = Arrays.copyOf(values, count);
        Arrays.sort(sorted);
        return sorted;
    }
}
