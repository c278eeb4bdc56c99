package io.unidatum.exchange.cli.operator.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.unidatum.exchange.cli.running.Health;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusSampleTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private final StatusSample earlier = look(0, "exchange_node_orders_total{component=\"node\"} 100.0", """
            # HELP exchange_gateway_request_seconds
            exchange_gateway_request_seconds_bucket{method="POST",le="0.01"} 10
            exchange_gateway_request_seconds_bucket{method="POST",le="0.1"} 10
            exchange_gateway_request_seconds_bucket{method="POST",le="+Inf"} 10
            """);
    private final StatusSample now = look(2 * SECOND_NS, "exchange_node_orders_total{component=\"node\"} 300.0", """
            exchange_gateway_request_seconds_bucket{method="GET",le="0.01"} 999
            exchange_gateway_request_seconds_bucket{method="POST",le="0.01"} 100
            exchange_gateway_request_seconds_bucket{method="POST",le="0.1"} 110
            exchange_gateway_request_seconds_bucket{method="POST",le="+Inf"} 110
            """);

    @Test
    void shouldComputeTheRateOfACounter() {
        assertThat(now.rate(earlier, "exchange_node_orders_total")).isEqualTo(100);
        assertThat(now.rate(earlier, "no_such_counter")).isNaN();
    }

    @Test
    void shouldComputeOrderLatencySinceThePreviousSample() {
        assertThat(now.latency(earlier, 0.5)).isEqualTo(0.01);
        assertThat(now.latency(earlier, 0.99)).isEqualTo(0.1);
        assertThat(now.latency(now, 0.5)).isNaN();
    }

    @Test
    void shouldShowAProcessThatDoesNotAnswer() {
        assertThat(MonitorCommand.text(now.report(earlier)))
                .contains("orders 100.0 /s")
                .contains("node-0           no answer");
    }

    private static StatusSample look(final long timeNs, final String node, final String gateway) {
        return new StatusSample(
                timeNs,
                List.of(
                        facts("node-0", MonitoredProcess.Kind.NODE, node),
                        facts("gateway", MonitoredProcess.Kind.GATEWAY, gateway)));
    }

    private static StatusSample.Facts facts(final String name, final MonitoredProcess.Kind kind, final String metrics) {
        return new StatusSample.Facts(
                new MonitoredProcess(name, kind, ""),
                new Health.Response(0, JsonNodeFactory.instance.objectNode()),
                new MetricsPage(metrics));
    }
}
