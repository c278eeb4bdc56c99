package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.runtime.health.HealthJson;

/**
 * The health of the exchange as seen by this gateway.
 *
 * @param serving false if load balancers should route clients to another gateway.
 */
public record HealthReport(boolean serving, GatewayHealth health) {
    /** False if orders sent to this gateway cannot be executed. */
    public boolean acceptingOrders() {
        return health.acceptingOrders();
    }

    /** Returns the full report, for operators. */
    public ObjectNode json() {
        return HealthJson.toTree(health);
    }

    /** Returns the redacted report for the public, or the full report in development mode. */
    public ObjectNode publicJson() {
        return health.developmentMode() ? json() : PublicReport.of(json());
    }
}
