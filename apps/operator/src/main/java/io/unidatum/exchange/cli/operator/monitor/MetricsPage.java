package io.unidatum.exchange.cli.operator.monitor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parsed response to {@code GET /metrics} in the Prometheus text format. Immutable. */
public final class MetricsPage {
    private static final Pattern LINE = Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)(\\{.*\\})? (\\S+)( \\d+)?");
    private static final Pattern BOUND = Pattern.compile("le=\"([^\"]+)\"");

    private final List<Sample> samples = new ArrayList<>();

    /** Parses the text, skipping lines that are not samples. */
    public MetricsPage(final String text) {
        text.lines().map(LINE::matcher).filter(Matcher::matches).forEach(line -> {
            final String labels = line.group(2) == null ? "" : line.group(2);
            samples.add(new Sample(line.group(1), labels, number(line.group(3))));
        });
    }

    /** One sample. {@code labels} includes the braces, and is empty if there are no labels. */
    public record Sample(String name, String labels, double value) {}

    /** A metric's samples, one for each combination of labels. */
    public List<Sample> samples(final String name) {
        return samples.stream().filter(sample -> sample.name().equals(name)).toList();
    }

    /** The sum of a metric's samples; NaN if there is none. */
    public double sum(final String name) {
        return samples(name).stream().map(Sample::value).reduce(Double::sum).orElse(Double.NaN);
    }

    /**
     * Returns a histogram's cumulative counts of non-GET requests by upper bound. The name excludes {@code _bucket}.
     */
    Map<Double, Double> writes(final String name) {
        final Map<Double, Double> buckets = new TreeMap<>();
        for (final Sample sample : samples) {
            final Matcher bound = BOUND.matcher(sample.labels());
            if (sample.name().equals(name + "_bucket") && !sample.labels().contains("method=\"GET\"") && bound.find()) {
                buckets.merge(number(bound.group(1)), sample.value(), Double::sum);
            }
        }
        return buckets;
    }

    private static double number(final String text) {
        return switch (text) {
            case "+Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> parse(text);
        };
    }

    private static double parse(final String text) {
        try {
            return Double.parseDouble(text);
        } catch (final NumberFormatException ex) {
            return Double.NaN;
        }
    }
}
