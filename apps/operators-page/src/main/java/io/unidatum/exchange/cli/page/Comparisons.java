package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.monitor.MetricsPage.Sample;
import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An expression in the subset of PromQL that needs no history: comparisons of metrics with constants, joined by
 * {@code and}, {@code or} and {@code unless}.
 */
record Comparisons(List<List<Term>> alternatives) implements Condition {
    private static final String EVERYWHERE = "";
    private static final Pattern OR_ZERO = Pattern.compile("\\((max\\(.*?\\)) or .*?vector\\(0\\)\\)");
    private static final Pattern UNLESS = Pattern.compile(" unless (\\w+) ==");
    private static final Pattern TERM = Pattern.compile(
            "(?:(max|min)\\()?(\\w+)(?:\\{(\\w+)=~?\"([^\"]+)\"})?\\)?" + " (==|!=|>|<) (-?[0-9.]+(?: \\* [0-9.]+)*)");

    /** One comparison. If it has an aggregate, it is evaluated across all processes. */
    private record Term(String aggregate, String metric, String label, Pattern value, String sign, double bound) {
        boolean holds(final double number) {
            return switch (sign) {
                case ">" -> number > bound;
                case "<" -> number < bound;
                case "!=" -> number != bound;
                default -> number == bound;
            };
        }

        double of(final StatusSample.Facts process) {
            return samples(process).mapToDouble(Sample::value).max().orElse(Double.NaN);
        }

        /** Aggregates the metric across processes. Without samples, the maximum is 0 and the minimum is NaN. */
        double of(final StatusSample status) {
            final double[] values = status.facts().stream()
                    .flatMap(this::samples)
                    .mapToDouble(Sample::value)
                    .filter(value -> !Double.isNaN(value))
                    .toArray();
            final Stream<Double> all = java.util.Arrays.stream(values).boxed();
            return aggregate.equals("max")
                    ? all.max(Double::compare).orElse(0.0)
                    : all.min(Double::compare).orElse(Double.NaN);
        }

        private Stream<Sample> samples(final StatusSample.Facts process) {
            if (metric.equals("up")) {
                final String job = process.watched().kind().prefix().replace('_', '-');
                final double up = process.health().code() == 0 ? 0 : 1;
                return value.matcher(job).matches() ? Stream.of(new Sample(metric, "", up)) : Stream.empty();
            }
            return process.metrics().samples(metric).stream()
                    .filter(sample -> label == null || hasLabel(sample.labels()));
        }

        private boolean hasLabel(final String labels) {
            final Matcher matcher =
                    Pattern.compile("\\b" + label + "=\"([^\"]*)\"").matcher(labels);
            return matcher.find() && value.matcher(matcher.group(1)).matches();
        }
    }

    /** Parses an expression; null if it has another form. */
    static Condition parse(final String expression) {
        final List<List<Term>> alternatives = new ArrayList<>();
        for (final String alternative :
                OR_ZERO.matcher(expression).replaceAll("$1").split(" or ")) {
            final List<Term> terms = new ArrayList<>();
            for (final String term :
                    UNLESS.matcher(alternative).replaceAll(" and $1 !=").split(" and (?:on \\(instance\\) )?")) {
                final Matcher matcher = TERM.matcher(term);
                if (!matcher.matches()) {
                    return null;
                }
                terms.add(new Term(
                        matcher.group(1),
                        matcher.group(2),
                        matcher.group(3),
                        matcher.group(4) == null ? null : Pattern.compile(matcher.group(4)),
                        matcher.group(5),
                        Stream.of(matcher.group(6).split(" \\* "))
                                .mapToDouble(Double::parseDouble)
                                .reduce(1, (a, b) -> a * b)));
            }
            alternatives.add(terms);
        }
        return new Comparisons(alternatives);
    }

    /**
     * Returns the metric's value for each process that meets the condition, by process name. A purely aggregate
     * condition uses the empty name.
     */
    @Override
    public Map<String, Double> holds(final StatusSample status) {
        final Map<String, Double> found = new TreeMap<>();
        for (final List<Term> terms : alternatives) {
            final Collection<Term> together =
                    terms.stream().filter(term -> term.aggregate != null).toList();
            if (!together.stream().allMatch(term -> term.holds(term.of(status)))) {
                continue;
            }
            if (together.size() == terms.size()) {
                found.put(EVERYWHERE, terms.get(0).of(status));
                continue;
            }
            for (final StatusSample.Facts process : status.facts()) {
                if (terms.stream()
                        .filter(term -> term.aggregate == null)
                        .allMatch(term -> term.holds(term.of(process)))) {
                    found.put(process.watched().name(), terms.get(0).of(process));
                }
            }
        }
        return found;
    }
}
