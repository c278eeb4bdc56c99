package io.unidatum.exchange.benchmarks;

import java.util.Locale;

/** Prints machine-readable results, one per line: {@code FIGURE name value unit}. */
public final class Figures {
    private Figures() {}

    /** Prints a whole number. */
    public static void print(final String name, final long value, final String unit) {
        System.out.println("FIGURE " + name + " " + value + " " + unit);
    }

    /** Prints a number with three decimals. */
    public static void print(final String name, final double value, final String unit) {
        System.out.println(String.format(Locale.ROOT, "FIGURE %s %.3f %s", name, value, unit));
    }
}
