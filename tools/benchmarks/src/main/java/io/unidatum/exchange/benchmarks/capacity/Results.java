package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.runtime.verdict.Verdict;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The figures and checks of one run. Both are printed as they arrive, since a run takes many minutes. */
final class Results {
    /** A step that can be timed. */
    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    private final String run;
    private final Verdict verdict;
    private final Map<String, Double> figures = new LinkedHashMap<>();

    Results(final String run, final Verdict verdict) {
        this.run = run;
        this.verdict = verdict;
    }

    void time(final String name, final Step step) throws Exception {
        final long startNs = System.nanoTime();
        step.run();
        figure("time." + name, (System.nanoTime() - startNs) / 1e9, "s");
    }

    void figure(final String name, final double value, final String unit) {
        figures.put(name, value);
        Figures.print("drill.capacity." + run + "." + name, value, unit);
    }

    Map<String, Double> figures() {
        return Collections.unmodifiableMap(figures);
    }

    void expect(final String property, final Object expected, final Object actual) {
        check(property, expected.equals(actual) ? List.of() : List.of("expected " + expected + ", found " + actual));
    }

    void check(final String property, final List<String> violations) {
        verdict.check(run + ": " + property, violations);
        if (!violations.isEmpty()) {
            System.out.println("FAILED " + property + ": " + violations);
        }
    }
}
