package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.Figure;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Compares the operations at the usual and the large size of one build. */
record Ranking(Survey usual, Survey large) {
    private static final String HEADING =
            "operation                             usual ms   large ms slowest ms  large bytes  growth  gateway MiB";

    /** Returns the operations that succeeded at both sizes, the one whose time has grown most first. */
    List<String> byGrowth() {
        return descending(this::growth);
    }

    /** Returns the same operations, the slowest at the large size first. */
    List<String> byTime() {
        return descending(name -> large.timings().get(name).medianMs());
    }

    boolean hasErrors() {
        return !usual.errors().isEmpty() || !large.errors().isEmpty();
    }

    void print(final int rows) {
        print("The worst by growth", byGrowth(), rows);
        print("The worst by time", byTime(), rows);
        print("usual", usual);
        print("large", large);
    }

    /** Adds the figures by which builds are compared. */
    void addTo(final Map<Figure, Double> figures) {
        for (final String name : byTime()) {
            figures.put(
                    new Figure(name + "_usual_ms", "ms"),
                    usual.timings().get(name).medianMs());
            figures.put(
                    new Figure(name + "_large_ms", "ms"),
                    large.timings().get(name).medianMs());
        }
        figures.put(new Figure("gateway_usual_mib", "MiB"), peakMib(usual));
        figures.put(new Figure("gateway_large_mib", "MiB"), peakMib(large));
    }

    /** An operation may cost in proportion to its response, so the response's own growth is divided out. */
    private double growth(final String name) {
        final Timing before = usual.timings().get(name);
        final Timing after = large.timings().get(name);

        return after.medianMs() / before.medianMs() / Math.max(1, after.bytes() / Math.max(1.0, before.bytes()));
    }

    private List<String> descending(final ToDoubleFunction<String> badness) {
        return large.timings().keySet().stream()
                .filter(usual.timings()::containsKey)
                .sorted(Comparator.comparingDouble(badness).reversed())
                .toList();
    }

    private void print(final String title, final List<String> names, final int rows) {
        System.out.println();
        System.out.println(title);
        System.out.println(HEADING);
        for (final String name : names.subList(0, Math.min(rows, names.size()))) {
            final Timing timing = large.timings().get(name);
            System.out.printf(
                    Locale.ROOT,
                    "%-35s %,10.2f %,10.2f %,10.1f %,12d %7.1f %,12.0f%n",
                    name,
                    usual.timings().get(name).medianMs(),
                    timing.medianMs(),
                    timing.slowestMs(),
                    timing.bytes(),
                    growth(name),
                    large.gatewayMib().get(name));
        }
    }

    private static void print(final String size, final Survey survey) {
        System.out.printf(
                Locale.ROOT,
                "%nAt the %s size, the gateway had %,.0f MiB before the first operation, and at most %,.0f MiB.%n",
                size,
                survey.gatewayMib().get(Survey.FILLED),
                peakMib(survey));
        survey.errors().forEach((name, error) -> System.out.println("ERROR " + name + ": " + error));
    }

    private static double peakMib(final Survey survey) {
        return Collections.max(survey.gatewayMib().values());
    }
}
