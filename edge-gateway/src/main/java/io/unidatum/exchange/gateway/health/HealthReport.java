package io.unidatum.exchange.gateway.health;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * How the exchange is.
 *
 * @param acceptingOrders false if orders sent to this gateway cannot be carried out.
 * @param serving false if clients should use another gateway: load balancers ask for it.
 */
public record HealthReport(boolean acceptingOrders, boolean serving, ObjectNode json) {
    /** The report for those who are not operators; in development, where everybody is, the whole one. */
    public ObjectNode publicJson() {
        return json.path("development_mode").asBoolean() ? json : PublicReport.of(json);
    }
}
