package io.unidatum.exchange.cli.operator.status;

import io.unidatum.exchange.gateway.ops.health.GatewayHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Explains why a gateway reports the exchange as degraded. The processes' own health may not show the cause: a consumer
 * that lags behind the journal, or whose feed does not arrive, considers itself UP.
 */
final class GatewayFindings {
    private GatewayFindings() {}

    /** Describes each component that the gateway does not see as UP, and each such member of the cluster. */
    static List<String> of(final GatewayHealth.Components components) {
        final List<String> findings = new ArrayList<>();
        for (final String name : GatewayHealth.Components.NAMES) {
            add(findings, name.replace('_', '-'), components.condition(name));
        }
        for (final GatewayHealth.Member member : components.cluster().members()) {
            add(findings, "node-" + member.memberId(), member.condition());
        }
        return findings;
    }

    private static void add(final List<String> findings, final String name, final GatewayHealth.Condition condition) {
        if (condition.status() != HealthStatus.UP && condition.status() != HealthStatus.NOT_CONFIGURED) {
            final String problem = condition.problem();
            findings.add(name + " is " + condition.status()
                    + (problem == null || problem.isEmpty() ? "" : " (" + problem + ")"));
        }
    }
}
