package io.unidatum.exchange.gateway.ops.health;

import io.unidatum.exchange.gateway.ops.health.GatewayHealth.Components;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth.Gateway;
import io.unidatum.exchange.gateway.ops.health.GatewayHealth.ReadModel;
import io.unidatum.exchange.runtime.HealthMetrics;
import io.unidatum.exchange.runtime.Metrics;

/** Exposes the fields of the gateway's {@code /health} response as metrics. */
public final class GatewayHealthMetrics {
    private GatewayHealthMetrics() {}

    public static void register(final Metrics metrics, final HealthMonitor monitor) {
        final HealthMetrics<Components> components = HealthMetrics.of(metrics, monitor::report)
                .gauge(
                        "exchange_gateway_accepting_orders",
                        "1 if this gateway accepts orders",
                        HealthReport::acceptingOrders)
                .gauge("exchange_gateway_serving", "0 if clients must use another gateway", HealthReport::serving)
                .part(report -> report.health().components());
        for (final String name : Components.NAMES) {
            components.gauge(
                    "exchange_gateway_component_up",
                    "1 if this gateway sees the component as UP; NaN if it is not configured",
                    all -> all.condition(name).status().ifConfigured(),
                    "dependency",
                    name);
        }
        components
                .part(Components::cluster)
                .gauge("exchange_gateway_members_up", "Cluster members up", GatewayHealth.Cluster::membersUp);
        components
                .part(Components::gateway)
                .gauge(
                        "exchange_gateway_pending_commands",
                        "Commands in flight to the cluster",
                        Gateway::pendingCommands)
                .gauge("exchange_gateway_rest_connections", "Open REST connections", Gateway::restConnections)
                .gauge(
                        "exchange_gateway_websocket_connections",
                        "Open WebSocket connections",
                        Gateway::websocketConnections)
                .part(Gateway::readModel)
                .gauge("exchange_gateway_journal_live", "1 if events come live from the leader", ReadModel::live)
                .gauge("exchange_gateway_sequence", "Sequence of the last event in the read model", ReadModel::sequence)
                .gauge(
                        "exchange_gateway_lag_events",
                        "Events by which the read model lags behind",
                        ReadModel::lagEvents);
        components
                .part(all -> all.marketData().reception())
                .gauge(
                        "exchange_gateway_feed_sequence",
                        "Journal sequence of the market data received",
                        GatewayHealth.Reception::feedSequence);
    }
}
