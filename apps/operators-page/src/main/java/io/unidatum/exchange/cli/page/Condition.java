package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import java.util.Map;

/** An alert's PromQL expression that can be evaluated from current metrics alone. */
interface Condition {
    /** Parses an expression. Returns null if only Prometheus can evaluate it. */
    static Condition parse(final String expression) {
        // The operators' page sees only one exchange, so grouping by exchange has no effect.
        final String ungrouped = expression.replace(" by (exchange) ", "").replace("(exchange, ", "(");
        final Condition ratio = UsageRatio.parse(ungrouped);
        return ratio != null ? ratio : Comparisons.parse(ungrouped);
    }

    /** Returns the expression's value for each process or resource that meets the condition, by its name. */
    Map<String, Double> holds(StatusSample status);
}
