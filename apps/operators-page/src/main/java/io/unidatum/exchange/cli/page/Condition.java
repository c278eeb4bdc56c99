package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An alert's PromQL expression that can be evaluated from current metrics alone. */
interface Condition {
    /** Parses an expression. Returns null if only Prometheus can evaluate it. */
    static Condition parse(final String expression) {
        // The operators' page sees only one exchange, so grouping by exchange has no effect.
        final String ungrouped = expression.replace(" by (exchange) ", "").replace("(exchange, ", "(");
        final List<UsageRatio> ratios =
                Stream.of(ungrouped.split(" or ")).map(UsageRatio::parse).toList();
        if (ratios.contains(null)) {
            return Comparisons.parse(ungrouped);
        }
        return status -> {
            final Map<String, Double> found = new TreeMap<>();
            ratios.forEach(ratio -> found.putAll(ratio.holds(status)));
            return found;
        };
    }

    /** Returns the expression's value for each process or resource that meets the condition, by its name. */
    Map<String, Double> holds(StatusSample status);
}
