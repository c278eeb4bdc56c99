/**
 * Probes each component periodically and builds the report for {@code /health}. Start with
 * {@link io.unidatum.exchange.gateway.ops.health.HealthMonitor}.
 */
package io.unidatum.exchange.gateway.ops.health;
