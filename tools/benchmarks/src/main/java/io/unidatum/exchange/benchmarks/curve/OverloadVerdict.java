package io.unidatum.exchange.benchmarks.curve;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Spread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Judges the turns at twice the sustainable load. Speeds count by their median; an election or an unanswered order
 * counts in any turn.
 */
record OverloadVerdict(List<CurvePoint> turns) {
    static final int PERCENT = 200;
    private static final int MAX_REFUSAL_MS = 250;
    private static final int MAX_ACCEPTANCE_MS = 1_000;
    private static final int MIN_THROUGHPUT_PERCENT = 80;

    /** Returns an empty list if the exchange passed. */
    List<String> problems() {
        final List<String> problems = new ArrayList<>();
        if (median(turn -> turn.sample().refusals()) == 0) {
            problems.add("no order was refused");
        }
        if (median(OverloadVerdict::refusalP99Micros) / 1e3 > MAX_REFUSAL_MS) {
            problems.add("p99 of refusals is above " + MAX_REFUSAL_MS + " ms");
        }
        if (median(turn -> turn.millis(99)) > MAX_ACCEPTANCE_MS) {
            problems.add("p99 of accepted orders is above " + MAX_ACCEPTANCE_MS + " ms");
        }
        if (unanswered() > 0) {
            problems.add("orders neither accepted nor refused: " + unanswered());
        }
        if (unsent() > 0) {
            problems.add("orders that found no free connection in time: " + unsent());
        }
        if (100 * median(OverloadVerdict::throughput) < MIN_THROUGHPUT_PERCENT) {
            problems.add("throughput fell below " + MIN_THROUGHPUT_PERCENT + " %");
        }
        if (elections() != 0) {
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
        spread(OverloadVerdict::throughput).print(prefix + "overload_throughput", "x");
        spread(turn -> turn.sample().refusalMicros(50)).print(prefix + "overload_refusal_p50_us", "us");
        spread(OverloadVerdict::refusalP99Micros).print(prefix + "overload_refusal_p99_us", "us");
        spread(OverloadVerdict::refusalP99FromSending).print(prefix + "overload_refusal_p99_from_sending_us", "us");
        Figures.print(prefix + "overload_unsent", unsent(), "orders");
        Figures.print(prefix + "overload_unanswered", unanswered(), "orders");
        Figures.print(prefix + "overload_elections", elections(), "elections");
        Figures.print(prefix + "overload_passed", problems.isEmpty() ? 1 : 0, "bool");
    }

    /** Returns the figures by which builds are compared. */
    Map<Figure, Double> figures(final String prefix) {
        final Map<Figure, Double> figures = new LinkedHashMap<>();
        figures.put(new Figure(prefix + "sustainable_per_second", "orders/s"), median(CurvePoint::sustainable));
        figures.put(new Figure(prefix + "overload_throughput", "x"), median(OverloadVerdict::throughput));
        figures.put(new Figure(prefix + "overload_p99_us", "us"), 1e3 * median(turn -> turn.millis(99)));
        figures.put(new Figure(prefix + "overload_refusal_p99_us", "us"), median(OverloadVerdict::refusalP99Micros));
        figures.put(new Figure(prefix + "overload_p99_from_sending_us", "us"), median(turn -> turn.sample()
                .microsFromSending(99)));
        figures.put(
                new Figure(prefix + "overload_refusal_p99_from_sending_us", "us"),
                median(OverloadVerdict::refusalP99FromSending));
        figures.put(new Figure(prefix + "overload_unsent", "orders"), (double) unsent());
        figures.put(new Figure(prefix + "overload_unanswered", "orders"), (double) unanswered());
        figures.put(new Figure(prefix + "overload_elections", "elections"), (double) elections());
        return figures;
    }

    /** Returns the turn with the median throughput, which represents the step in the curve. */
    CurvePoint medianTurn() {
        return turns.stream()
                .sorted(Comparator.comparingDouble(OverloadVerdict::throughput))
                .toList()
                .get(turns.size() / 2);
    }

    private double median(final ToDoubleFunction<CurvePoint> figure) {
        return spread(figure).median();
    }

    private Spread spread(final ToDoubleFunction<CurvePoint> figure) {
        final Spread spread = new Spread(turns.size());
        turns.stream().mapToDouble(figure).forEach(spread::add);
        return spread;
    }

    private long elections() {
        return turns.stream().mapToLong(CurvePoint::elections).sum();
    }

    private long unsent() {
        return turns.stream().mapToLong(turn -> turn.sample().unsent()).sum();
    }

    /** Orders that timed out or got another error. */
    private long unanswered() {
        return turns.stream()
                .map(CurvePoint::sample)
                .mapToLong(sample -> sample.requests() - sample.accepted() - sample.refusals() - sample.unsent())
                .sum();
    }

    private static double throughput(final CurvePoint turn) {
        return turn.result().perSecond() / turn.sustainable();
    }

    private static double refusalP99FromSending(final CurvePoint turn) {
        return turn.sample().refusalMicrosFromSending(99);
    }

    private static double refusalP99Micros(final CurvePoint turn) {
        return turn.sample().refusalMicros(99);
    }
}
