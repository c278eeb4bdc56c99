package io.unidatum.exchange.cli.page;

import io.unidatum.exchange.cli.operator.monitor.StatusSample;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.runtime.health.HealthSummary;
import java.util.Locale;
import java.util.Objects;

/**
 * The state of one process, regardless of the others. The overview uses it for the process's row and for its stage.
 *
 * @param status in lower case, such as {@code up}, {@code degraded} or {@code no answer}.
 * @param problem the reason that the process gives; empty if it gives none.
 */
record ProcessCondition(String status, String problem) {
    static final String UP = "up";

    /** A gateway's overall status covers the whole exchange, so the status of the process comes from its components. */
    static ProcessCondition of(final StatusSample.Facts facts) {
        if (facts.health().code() == 0) {
            return new ProcessCondition("no answer", "");
        }
        final HealthSummary summary = facts.health().summary();
        return facts.health()
                .components()
                .map(GatewayHealth.Components::gateway)
                .map(GatewayHealth.Gateway::condition)
                .map(own -> of(String.valueOf(own.status()), own.problem()))
                .orElseGet(() -> of(summary.status(), summary.problem()));
    }

    private static ProcessCondition of(final String status, final String problem) {
        return new ProcessCondition(
                status.isEmpty() ? "unknown" : status.toLowerCase(Locale.ROOT),
                Objects.requireNonNullElse(problem, ""));
    }
}
