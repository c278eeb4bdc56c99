package io.unidatum.exchange.benchmarks.curve;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Sample;
import java.util.ArrayList;
import java.util.List;

/** Judges the step at twice the sustainable load. */
record OverloadVerdict(Step step) {
    static final int PERCENT = 200;
    private static final int MAX_REFUSAL_MS = 250;
    private static final int MAX_ACCEPTANCE_MS = 1_000;
    private static final int MIN_THROUGHPUT_PERCENT = 80;

    /** Returns an empty list if the exchange passed. */
    List<String> problems() {
        final List<String> problems = new ArrayList<>();
        if (step.sample().refusals() == 0) {
            problems.add("no order was refused");
        }
        if (step.sample().refusalMicros(99) / 1e3 > MAX_REFUSAL_MS) {
            problems.add("p99 of refusals is above " + MAX_REFUSAL_MS + " ms");
        }
        if (step.millis(99) > MAX_ACCEPTANCE_MS) {
            problems.add("p99 of accepted orders is above " + MAX_ACCEPTANCE_MS + " ms");
        }
        if (unanswered() > 0) {
            problems.add("orders neither accepted nor refused: " + unanswered());
        }
        if (100 * throughput() < MIN_THROUGHPUT_PERCENT) {
            problems.add("throughput fell below " + MIN_THROUGHPUT_PERCENT + " %");
        }
        if (step.elections() != 0) {
            problems.add("there was an election");
        }
        return problems;
    }

    void print(final String prefix) {
        final List<String> problems = problems();
        final String verdict = problems.isEmpty()
                ? "PASSED: the excess was refused quickly, throughput held, and there was no election"
                : "FAILED: " + String.join("; ", problems);
        System.out.println("Twice the sustainable load " + verdict);
        Figures.print(prefix + "overload_throughput", throughput(), "x");
        Figures.print(prefix + "overload_refusal_p50_us", step.sample().refusalMicros(50), "us");
        Figures.print(prefix + "overload_refusal_p99_us", step.sample().refusalMicros(99), "us");
        Figures.print(prefix + "overload_unanswered", unanswered(), "orders");
        Figures.print(prefix + "overload_elections", step.elections(), "elections");
        Figures.print(prefix + "overload_passed", problems.isEmpty() ? 1 : 0, "bool");
    }

    private double throughput() {
        return step.result().perSecond() / step.sustainable();
    }

    /** Orders that timed out, got another error or could not be sent. */
    private long unanswered() {
        final Sample sample = step.sample();
        return sample.requests() - sample.accepted() - sample.refusals();
    }
}
