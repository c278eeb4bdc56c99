package io.unidatum.exchange.gateway.ops.health;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The health of the exchange as seen by this gateway.
 *
 * @param acceptingOrders false if orders sent to this gateway cannot be executed.
 * @param serving false if load balancers should route clients to another gateway.
 */
public record HealthReport(boolean acceptingOrders, boolean serving, ObjectNode json) {
    /** Returns the redacted report for the public, or the full report in development mode. */
    public ObjectNode publicJson() {
        return json.path("development_mode").asBoolean() ? json : PublicReport.of(json);
    }
}
