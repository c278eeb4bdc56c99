package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.monitor.MetricsPage;
import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Holds for each selected resource whose usage has reached a given fraction of its limit.
 *
 * @param isExcluded whether all resources except the named one are selected, instead of that one.
 */
record UsageRatio(String usageMetric, boolean isExcluded, String named, String limitMetric, double threshold)
        implements Condition {
    private static final Pattern EXPRESSION =
            Pattern.compile("max by \\(resource\\) \\((\\w+)\\{resource(!?)=\"(\\w+)\"} / (\\w+)\\) >= ([0-9.]+)");
    private static final Pattern RESOURCE = Pattern.compile("\\bresource=\"(\\w+)\"");

    /** Parses an expression. Returns null if it has another form. */
    static UsageRatio parse(final String expression) {
        final Matcher parts = EXPRESSION.matcher(expression);
        return parts.matches()
                ? new UsageRatio(
                        parts.group(1),
                        !parts.group(2).isEmpty(),
                        parts.group(3),
                        parts.group(4),
                        Double.parseDouble(parts.group(5)))
                : null;
    }

    @Override
    public Map<String, Double> holds(final StatusSample status) {
        final Map<String, Double> found = new TreeMap<>();
        for (final StatusSample.Facts process : status.facts()) {
            final Map<String, Double> limits = byResource(process.metrics(), limitMetric);
            byResource(process.metrics(), usageMetric).forEach((resource, usage) -> {
                final double ratio = usage / limits.getOrDefault(resource, Double.NaN);
                if (ratio >= threshold && resource.equals(named) != isExcluded) {
                    found.merge(resource, ratio, Math::max);
                }
            });
        }
        return found;
    }

    private static Map<String, Double> byResource(final MetricsPage metrics, final String name) {
        final Map<String, Double> values = new TreeMap<>();
        for (final MetricsPage.Sample sample : metrics.samples(name)) {
            final Matcher resource = RESOURCE.matcher(sample.labels());
            if (resource.find()) {
                values.put(resource.group(1), sample.value());
            }
        }
        return values;
    }
}
